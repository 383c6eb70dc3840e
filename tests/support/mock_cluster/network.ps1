# Ports, teams, virtual adapters, addresses and QoS. Without a computer, a cmdlet acts on $env:COMPUTERNAME.
# As in Windows, a Get- cmdlet reports an error for a name that it does not find, and nothing can be created twice.

class Adapter : Named {
    [string] $InterfaceDescription; [long] $Speed; [int] $VlanID
    hidden [string] $Vnic; hidden [string] $Team; hidden [int] $AccessVlanId; hidden [string] $MappedTo
    hidden [hashtable] $Keywords = @{ '*JumboPacket' = 1514 }; hidden [object[]] $Addresses = @(); hidden [object[]] $Routes = @()
    hidden [bool] $Registers = $true; hidden [bool] $Rdma; hidden [bool] $Qos
}
foreach ($server in $Lab.Servers) {
    $server.Adapters = @(foreach ($port in $server.Adapters) {
        $made = [Adapter] @{ Name = $port.Name; InterfaceDescription = "Ethernet $($port.Name)"; Speed = $port.Mbit * 1000000L }
        $made.Keywords['*NetworkDirectTechnology'] = 1
        $made
    })
    $server.Embedded = @{}; $server.Teams = @(); $server.Policies = @(); $server.Classes = @(); $server.Lossless = @()
}

function here([string] $Computer) { server ($Computer ? $Computer : $env:COMPUTERNAME) }
function adapters([string[]] $Names, [string] $Computer) { find (here $Computer).Adapters $Names 'The adapter' }
function vnic([string] $Name) { adapters "vEthernet ($Name)" }
function unteamed([string[]] $Names, [string] $Computer) {
    foreach ($adapter in adapters $Names $Computer) { if ($adapter.Team) { throw "$adapter is bound to $($adapter.Team)." }; $adapter }
}
function answer($Cmdlet, $Found) {
    if ($Found) { $Found } elseif ($Cmdlet.MyInvocation.BoundParameters['ErrorAction'] -ne 'SilentlyContinue') { throw 'No matching object was found.' }
}
function absent($Found) { if ($Found) { throw 'The object already exists.' } }
function restarted($Adapter) { $Events.Add("restarted: $Adapter"); $Adapter }
function bridging { feature Data-Center-Bridging; here }
function subnets {
    # A cluster finds a network in each subnet of its nodes.
    $found = foreach ($address in $Lab.Servers.ForEach({ $_.Adapters }).ForEach({ $_.Addresses })) {
        $mask = [ipaddress] "$([uint32]::MaxValue - [math]::Pow(2, 32 - $address.PrefixLength) + 1)"
        "$([ipaddress] (([ipaddress] $address.IPAddress).Address -band $mask.Address))/$mask"
    }
    $found ? ($found | Select-Object -Unique).ForEach({ @{ Address = $_.Split('/')[0]; Mask = $_.Split('/')[1] } }) : $Lab.Subnets
}

function New-NetLbfoTeam {
    [CmdletBinding(SupportsShouldProcess)]
    param([string] $Name, [string[]] $TeamMembers, [ValidateSet('SwitchIndependent', 'Static', 'Lacp')] [string] $TeamingMode, [ValidateSet('HyperVPort', 'TransportPorts')] [string] $LoadBalancingAlgorithm)
    foreach ($port in unteamed $TeamMembers) { $port.Team = $Name }
    (here).Teams += [pscustomobject] @{ Name = $Name; Members = $TeamMembers }
    (here).Adapters += [Adapter] @{ Name = $Name }
}
function Get-NetLbfoTeam { [CmdletBinding()] param([string] $Name = '*', [string] $CimSession) answer $PSCmdlet (here $CimSession).Teams.Where({ $_.Name -like $Name }) }
function New-VMSwitch {
    [CmdletBinding()] param([string] $ComputerName, [string] $Name, [string[]] $NetAdapterName, [bool] $AllowManagementOS, [bool] $EnableEmbeddedTeaming,
        [ValidateSet('Weight', 'Absolute')] [string] $MinimumBandwidthMode)
    feature Hyper-V
    since 2016 $PSBoundParameters EnableEmbeddedTeaming
    $server, $ports = (here $ComputerName), @(unteamed $NetAdapterName $ComputerName)
    if ($Lab.Year -ge 2022 -and $server.Teams) { throw 'A virtual switch cannot be bound to an LBFO team.' }
    foreach ($port in $ports) { $port.Team = $Name }
    $server.Switches += $Name
    $server.Mode = $MinimumBandwidthMode
    if ($EnableEmbeddedTeaming) { $server.Embedded[$Name] = $ports.InterfaceDescription }
}
function Get-VMSwitch { [CmdletBinding()] param([string] $ComputerName, [string] $Name)
    $server = here $ComputerName
    $all = $server.Switches.ForEach({ [pscustomobject] @{ Name = $_; EmbeddedTeamingEnabled = $server.Embedded.ContainsKey($_); NetAdapterInterfaceDescriptions = $server.Embedded[$_] } })
    $Name ? (answer $PSCmdlet $all.Where({ $_.Name -eq $Name })) : $all
}
function weighted { if ((here).Mode -ne 'Weight') { throw 'The switch is not in weight mode.' } }
function Set-VMSwitch { [CmdletBinding()] param([string] $Name, [ValidateRange(1, 100)] [int] $DefaultFlowMinimumBandwidthWeight) weighted }
function Set-VMSwitchTeam { [CmdletBinding()] param([string] $Name, [ValidateSet('HyperVPort', 'Dynamic')] [string] $LoadBalancingAlgorithm)
    if (-not (here).Embedded[$Name]) { throw "$Name has no embedded team." }
}

function Add-VMNetworkAdapter { [CmdletBinding()] param([switch] $ManagementOS, [string] $Name, [string] $SwitchName, [string] $ComputerName, [string] $VMName)
    if (-not $ManagementOS) { (stopped (vmOn $ComputerName $VMName)).Nics += @{ Name = $Name; AccessVlanId = 0; DynamicMacAddressEnabled = $true }; return }
    $null = Get-VMSwitch -Name $SwitchName
    (here).Adapters += [Adapter] @{ Name = "vEthernet ($Name)"; Vnic = $Name }
}
function Rename-VMNetworkAdapter { [CmdletBinding()] param([Parameter(ValueFromPipeline)] $VMNetworkAdapter, [string] $NewName) process { $VMNetworkAdapter.Name = $NewName } }
function Disconnect-VMNetworkAdapter { [CmdletBinding()] param([Parameter(ValueFromPipeline)] $VMNetworkAdapter) process { $VMNetworkAdapter.Switch = '' } }
function Get-VMNetworkAdapter { [CmdletBinding()] param([switch] $ManagementOS, [string] $Name, [string] $ComputerName, [string] $VMName)
    if (-not $ManagementOS) { return answer $PSCmdlet (vmOn $ComputerName $VMName).Nics.Where({ $Name -in '', $_.Name }) }
    $all = (here $ComputerName).Adapters.Where({ $_.Vnic }).ForEach({ [pscustomobject] @{ Name = $_.Vnic; Adapter = $_ } })
    $Name ? (answer $PSCmdlet $all.Where({ $_.Name -eq $Name })) : $all
}
function Set-VMNetworkAdapter { [CmdletBinding()] 
    param(
        [Parameter(ValueFromPipeline)] $VMNetworkAdapter, [ValidateSet('On', 'Off')] [string] $IeeePriorityTag,
        [switch] $ManagementOS, [string] $Name, [ValidateRange(0, 100)] [int] $MinimumBandwidthWeight,
        [ValidatePattern('^[0-9a-f][02468ace][0-9a-f]{10}$')] [string] $StaticMacAddress
    )
    process {
        if ($MinimumBandwidthWeight) { weighted; $null = vnic $Name }
        if ($StaticMacAddress) { $VMNetworkAdapter.DynamicMacAddressEnabled = $false; $Events.Add("static MAC: $StaticMacAddress") }
    }
}
function Set-VMNetworkAdapterVlan {
    [CmdletBinding()]
    param([switch] $ManagementOS, [string] $VMNetworkAdapterName, [string] $ComputerName, [string] $VMName, [Parameter(Mandatory)] [switch] $Access, [ValidateRange(1, 4094)] [int] $VlanId)
    ($ManagementOS ? (vnic $VMNetworkAdapterName) : (Get-VMNetworkAdapter -ComputerName $ComputerName -VMName $VMName -Name $VMNetworkAdapterName)).AccessVlanId = $VlanId
}
function Get-VMNetworkAdapterVlan { [CmdletBinding()] param($VMNetworkAdapter, $VM) @($VM ? $VM.Nics : $VMNetworkAdapter.Adapter).ForEach({ [pscustomobject] @{ AccessVlanId = $_.AccessVlanId } }) }
function Set-VMNetworkAdapterTeamMapping { [CmdletBinding()] param([switch] $ManagementOS, [string] $VMNetworkAdapterName, [string] $PhysicalNetAdapterName)
    if (-not (here).Embedded[(adapters $PhysicalNetAdapterName).Team]) { throw "$PhysicalNetAdapterName is in no embedded team." }
    (vnic $VMNetworkAdapterName).MappedTo = $PhysicalNetAdapterName
}
function Get-VMNetworkAdapterTeamMapping { [CmdletBinding()] param($VMNetworkAdapter) [pscustomobject] @{ NetAdapterName = $VMNetworkAdapter.Adapter.MappedTo } }

function Get-NetAdapter { [CmdletBinding()] param([string] $CimSession, [string[]] $Name, [switch] $Physical)
    if ($Lab['IsWinRmClosed']) { throw 'WinRM cannot complete the operation.' }
    adapters $Name $CimSession | Where-Object { -not $Physical -or $_.Name -notlike 'vEthernet*' }
}
function Set-NetAdapter { [CmdletBinding(SupportsShouldProcess)] param([string] $Name, [int] $VlanID) (restarted (unteamed $Name)).VlanID = $VlanID }
function Get-NetAdapterAdvancedProperty { [CmdletBinding()] param([string[]] $Name, [string] $RegistryKeyword, [string] $CimSession)
    answer $PSCmdlet @(adapters $Name $CimSession).Where({ $_.Keywords[$RegistryKeyword] }).ForEach({ [pscustomobject] @{ Adapter = $_; Keyword = $RegistryKeyword; RegistryValue = @("$($_.Keywords[$RegistryKeyword])") } })
}
function Set-NetAdapterAdvancedProperty { [CmdletBinding()] param([Parameter(ValueFromPipeline)] $InputObject, [string[]] $RegistryValue)
    process { (restarted $InputObject.Adapter).Keywords[$InputObject.Keyword] = [int] $RegistryValue[0] }
}
function Get-NetAdapterRdma { [CmdletBinding()] param([string[]] $Name, [string] $CimSession)
    foreach ($adapter in adapters $Name $CimSession) { [pscustomobject] @{ Adapter = $adapter; Enabled = $adapter.Rdma } }
}
function Enable-NetAdapterRdma { [CmdletBinding()] param([Parameter(ValueFromPipeline)] $InputObject) process { (restarted $InputObject.Adapter).Rdma = $true } }
function Disable-NetAdapterRdma { [CmdletBinding()] param([Parameter(ValueFromPipeline)] $InputObject) process { (restarted $InputObject.Adapter).Rdma = $false } }
function Get-NetAdapterQos { [CmdletBinding()] param([string[]] $Name, [string] $CimSession)
    foreach ($adapter in adapters $Name $CimSession) { [pscustomobject] @{ Adapter = $adapter; Enabled = $adapter.Qos } }
}
function Enable-NetAdapterQos { [CmdletBinding()] param([Parameter(ValueFromPipeline)] $InputObject) process { (restarted $InputObject.Adapter).Qos = $true } }

function Get-NetIPInterface { [CmdletBinding()] param([string] $InterfaceAlias, [string] $CimSession)
    [pscustomobject] @{ NlMtu = (adapters $InterfaceAlias $CimSession).Keywords['*JumboPacket'] - 14 }
}
function Get-NetIPAddress { [CmdletBinding()] param([string] $InterfaceAlias, [string] $IPAddress = '*', [string] $CimSession, [ValidateSet('IPv4', 'IPv6')] [string] $AddressFamily)
    answer $PSCmdlet (adapters $InterfaceAlias $CimSession).Addresses.Where({ $_.IPAddress -like $IPAddress })
}
function New-NetIPAddress { [CmdletBinding()] param([string] $InterfaceAlias, [ipaddress] $IPAddress, [byte] $PrefixLength)
    absent $Lab.Servers.ForEach({ $_.Adapters }).ForEach({ $_.Addresses }).Where({ $_.IPAddress -eq "$IPAddress" })
    (unteamed $InterfaceAlias).Addresses += [pscustomobject] @{ IPAddress = "$IPAddress"; PrefixLength = $PrefixLength }
}
function Get-NetRoute { [CmdletBinding()] param([string] $InterfaceAlias, [string] $DestinationPrefix = '*', [string] $CimSession)
    answer $PSCmdlet (adapters $InterfaceAlias $CimSession).Routes.Where({ $_.DestinationPrefix -like $DestinationPrefix })
}
function New-NetRoute { [CmdletBinding()] param([string] $InterfaceAlias, [string] $DestinationPrefix, [ipaddress] $NextHop)
    absent (Get-NetRoute $InterfaceAlias $DestinationPrefix -ErrorAction SilentlyContinue)
    (unteamed $InterfaceAlias).Routes += [pscustomobject] @{ DestinationPrefix = $DestinationPrefix; NextHop = "$NextHop" }
}
function Remove-NetRoute { [CmdletBinding(SupportsShouldProcess)] param([Parameter(ValueFromPipeline)] $InputObject)
    process { foreach ($adapter in (here).Adapters) { $adapter.Routes = @($adapter.Routes.Where({ $_ -ne $InputObject })) } }
}
function towards([string] $Address) {
    # The adapter in the address's /24, or with a route to it. Only small packets are left to the default gateway.
    $prefix = $Address -replace '\d+$'
    $own = (here).Adapters
    ($own.Where({ $_.Addresses.IPAddress -like "$prefix*" }) + $own.Where({ $_.Routes.DestinationPrefix -like "$prefix*" }) +
        $own.Where({ $_.Routes.DestinationPrefix -contains '0.0.0.0/0' }))[0]
}
function ping {
    if ("$args" -notmatch '^-n 2 -f -l (\d+) (\S+)$') { throw "ping $args" }
    $size, $address = [int] $Matches[1], $Matches[2]
    if ($address -notin $Lab.Servers.Adapters.Addresses.IPAddress -and -not $Lab.Portals[$address]) { throw "$address does not answer." }
    if ($size + 28 + 14 -gt (towards $address).Keywords['*JumboPacket']) { throw "The packet to $address needs to be fragmented." }
}
function Set-DnsClient { [CmdletBinding()] param([string[]] $InterfaceAlias, [bool] $RegisterThisConnectionsAddress)
    foreach ($adapter in unteamed $InterfaceAlias) { $adapter.Registers = $RegisterThisConnectionsAddress }
}
function Get-DnsClient { [CmdletBinding()] param([string] $InterfaceAlias, [string] $CimSession)
    [pscustomobject] @{ RegisterThisConnectionsAddress = (adapters $InterfaceAlias $CimSession).Registers }
}
function Set-DnsClientServerAddress { [CmdletBinding()] param([string[]] $InterfaceAlias, [string[]] $ServerAddresses) $null = unteamed $InterfaceAlias }

function Set-NetQosDcbxSetting { [CmdletBinding(SupportsShouldProcess)] param([bool] $Willing) $null = bridging }
function Get-NetQosPolicy { [CmdletBinding()] param([string] $Name = '*', [string] $CimSession) answer $PSCmdlet (here $CimSession).Policies.Where({ $_.Name -like $Name }) }
function New-NetQosPolicy {
    [CmdletBinding()] param([string] $Name, [switch] $Cluster, [uint16] $NetDirectPortMatchCondition, [uint16] $IPDstPortMatchCondition, [ValidateRange(0, 7)] [int] $PriorityValue8021Action)
    since 2016 $PSBoundParameters Cluster
    absent (Get-NetQosPolicy $Name -ErrorAction SilentlyContinue)
    (here).Policies += [pscustomobject] @{ Name = $Name; PriorityValue8021Action = $PriorityValue8021Action }
}
function Get-NetQosTrafficClass { [CmdletBinding()] param([string] $Name = '*', [string] $CimSession) answer $PSCmdlet (here $CimSession).Classes.Where({ $_.Name -like $Name }) }
function New-NetQosTrafficClass { [CmdletBinding()] param([string] $Name, [byte[]] $Priority, [byte] $BandwidthPercentage, [ValidateSet('ETS', 'Strict')] [string] $Algorithm)
    absent (Get-NetQosTrafficClass $Name -ErrorAction SilentlyContinue)
    (bridging).Classes += [pscustomobject] @{ Name = $Name; Priority = $Priority; BandwidthPercentage = $BandwidthPercentage }
}
function Enable-NetQosFlowControl { [CmdletBinding()] param([byte[]] $Priority) (bridging).Lossless += $Priority }
function Disable-NetQosFlowControl { [CmdletBinding()] param([byte[]] $Priority) (bridging).Lossless = @((here).Lossless.Where({ $_ -notin $Priority })) }
function Get-NetQosFlowControl { [CmdletBinding()] param([string] $CimSession)
    foreach ($priority in 0..7) { [pscustomobject] @{ Priority = $priority; Enabled = $priority -in (here $CimSession).Lossless } }
}
