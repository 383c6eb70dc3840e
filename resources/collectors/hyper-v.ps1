<#
.SYNOPSIS
Writes what Geocluster Designer reads of Hyper-V hosts and their cluster into one JSON file.

.DESCRIPTION
It only reads. Run it as an administrator on a node of the cluster, or on a machine with the management tools for Hyper-V
and failover clusters. It needs Windows PowerShell 3 to 5.1, and hosts from Windows Server 2012 on. What a host does not
answer is reported as a warning and left out. It reads no passwords or access keys.

Import the file with "File > Import", or with: geocluster import hyper-v.json -o plan.geocluster
The as-built document compares the same file with the design.

.PARAMETER Path
The file to write; one that exists is replaced.

.PARAMETER Cluster
The cluster to ask; without it, the one that this machine belongs to.

.PARAMETER ComputerName
The hosts to ask; without it, the nodes of the cluster, or this machine where there is none.

.PARAMETER AllowPowerShell7
For tests against mock cmdlets. PowerShell 7 gets only copies of the cluster's objects, which lack details.

.EXAMPLE
.\hyper-v.ps1 -Cluster HVCL1 -Path C:\Temp\hvcl1.json
#>
[CmdletBinding()]
param(
    [string] $Path = 'hyper-v.json',
    [string] $Cluster,
    [string[]] $ComputerName,
    [switch] $AllowPowerShell7
)

if ($PSVersionTable['PSEdition'] -eq 'Core' -and -not $AllowPowerShell7) {
    throw 'Run this script in Windows PowerShell (powershell.exe). PowerShell 7 cannot read all of the cluster settings.'
}

function Get-Answer {
    param([scriptblock] $Question)
    try { & $Question } catch { Write-Warning $_.Exception.Message }
}

function Get-List {
    # A list, even of one item or none; $null if the question fails, so that "unknown" differs from "none".
    param([scriptblock] $Question)
    try { , @(& $Question) } catch { Write-Warning $_.Exception.Message; $null }
}

function Get-Parameter {
    param($Owner, [string] $Name)
    Get-Answer { ($Owner | Get-ClusterParameter -Name $Name).Value }
}

function Get-OwnerName {
    # The preferred owners of a group, or the possible owners of a resource.
    param($Owner)
    Get-List { ($Owner | Get-ClusterOwnerNode).OwnerNodes | Where-Object { $_ } | ForEach-Object { $_.Name } }
}

function Test-Command {
    param([string] $Name)
    [bool] (Get-Command -Name $Name -ErrorAction SilentlyContinue)
}

function ConvertTo-Word {
    # JSON would show an enumeration as a number, which differs from one version of Windows to the next.
    param([string] $Name, [scriptblock] $Expression)
    @{ Name = $Name; Expression = $Expression }
}

$ErrorActionPreference = 'Stop'
$which = @{}
if ($Cluster) { $which.Cluster = $Cluster }

$clusters = @()
$nodes = @()
$quorum = @()
$groups = @()
$domains = @()
$accessPoint = $networks = $disks = $volumes = $replication = $virtualDisks = $null
$state = ConvertTo-Word State { "$($_.State)" }
if (Test-Command Get-ClusterNode) {
    $nodes = @(Get-Answer { Get-ClusterNode @which | Select-Object -Property Name, NodeWeight, DynamicWeight, $state })
}
if ($nodes) {
    $name = @{}
    $session = @{}
    if ($Cluster) { $name.Name = $Cluster; $session.CimSession = $Cluster }
    # A property that this version of Windows lacks is written as null.
    $fields = 'Name', 'Domain', 'SharedVolumesRoot', 'DynamicQuorum', 'PreferredSite', 'SameSubnetDelay',
        'SameSubnetThreshold', 'CrossSubnetDelay', 'CrossSubnetThreshold', 'CrossSiteDelay', 'CrossSiteThreshold',
        'ResiliencyDefaultPeriod', 'QuarantineThreshold', 'QuarantineDuration', 'MaximumParallelMigrations',
        'S2DEnabled', (ConvertTo-Word ResiliencyLevel { "$($_.ResiliencyLevel)" })
    $clusters = @(Get-Answer { Get-Cluster @name | Select-Object -Property $fields })

    $quorum = @(Get-Answer {
        $found = Get-ClusterQuorum @which
        $witness = $found.QuorumResource
        $kind = "$($witness.ResourceType.Name)"
        $place = @{ 'File Share Witness' = 'SharePath'; 'Cloud Witness' = 'AccountName' }[$kind]
        [pscustomobject]@{
            QuorumType = "$($found.QuorumType)"
            QuorumResource = $kind
            WitnessState = "$($witness.State)"
            WitnessLocation = if ($place) { "$(Get-Parameter $witness $place)" } else { "$($witness.Name)" }
        }
    })

    $resources = Get-List { Get-ClusterResource @which }
    $byGroup = @{}
    foreach ($resource in $resources) { $byGroup["$($resource.OwnerGroup.Name)"] += @($resource) }
    $groups = @(Get-Answer {
        foreach ($group in @(Get-ClusterGroup @which)) {
            $members = $byGroup[$group.Name]
            $main = $members | Where-Object { $_.ResourceType.Name -eq 'Virtual Machine' } | Select-Object -First 1
            $id = if ($main) { "$(Get-Parameter $main VmID)" } else { '' }
            $possible = $null
            foreach ($member in $members) {
                # A group runs only where all of its resources may.
                $owners = Get-OwnerName $member
                if ($null -eq $possible) { $possible = $owners }
                elseif ($null -ne $owners) { $possible = @($possible | Where-Object { $owners -contains $_ }) }
            }
            [pscustomobject]@{
                Name = $group.Name
                GroupType = "$($group.GroupType)"
                VMId = $id
                State = "$($group.State)"
                OwnerNode = $group.OwnerNode.Name
                Priority = $group.Priority
                AntiAffinityClassNames = @($group.AntiAffinityClassNames) -join ', '
                PreferredOwners = Get-OwnerName $group
                PossibleOwners = $possible
                AutoFailbackType = $group.AutoFailbackType
                FailbackWindowStart = $group.FailbackWindowStart
                FailbackWindowEnd = $group.FailbackWindowEnd
                FailoverThreshold = $group.FailoverThreshold
                FailoverPeriod = $group.FailoverPeriod
                RestartAction = $main.RestartAction
                RestartThreshold = $main.RestartThreshold
                RestartPeriod = $main.RestartPeriod
                ResourceTypes = @($members | Where-Object { $_ } | ForEach-Object { $_.ResourceType.Name })
            }
        }
    })

    # The names of the core group and its resources are localised, so they are found by type.
    $core = $groups | Where-Object { $_.GroupType -eq 'Cluster' } | ForEach-Object { $byGroup[$_.Name] }
    $networkName = $core | Where-Object { $_.ResourceType.Name -eq 'Network Name' } | Select-Object -First 1
    if ($networkName) {
        $addresses = @($core | Where-Object { $_.ResourceType.Name -like 'IP*Address' })
        $accessPoint = [pscustomobject]@{
            Addresses = @($addresses | ForEach-Object { "$(Get-Parameter $_ Address)" })
            HostRecordTTL = Get-Parameter $networkName HostRecordTTL
            RegisterAllProvidersIP = Get-Parameter $networkName RegisterAllProvidersIP
        }
    }

    $excluded = Get-Parameter (Get-Answer { Get-ClusterResourceType @which -Name 'Virtual Machine' }) MigrationExcludeNetworks
    $fields = 'Name', 'Address', 'AddressMask', $state, (ConvertTo-Word Role { [int] $_.Role }),
        (ConvertTo-Word LiveMigration { if ($null -ne $excluded) { "$excluded".Split(';') -notcontains "$($_.Id)" } })
    $networks = Get-List { Get-ClusterNetwork @which | Select-Object -Property $fields }

    $owner = ConvertTo-Word OwnerNode { $_.OwnerNode.Name }
    if ($null -ne $resources) {
        $fields = 'Name', $state, $owner, (ConvertTo-Word OwnerGroup { $_.OwnerGroup.Name })
        $disks = @($resources | Where-Object { $_.ResourceType.Name -eq 'Physical Disk' } | Select-Object -Property $fields)
    }
    $fields = 'Name', $state, $owner, (ConvertTo-Word Path { @($_.SharedVolumeInfo)[0].FriendlyVolumeName }),
        (ConvertTo-Word Size { @($_.SharedVolumeInfo)[0].Partition.Size })
    $volumes = Get-List { Get-ClusterSharedVolume @which | Select-Object -Property $fields }

    # Sites, Storage Replica and Storage Spaces Direct exist from Windows Server 2016 on.
    if (Test-Command Get-ClusterFaultDomain) {
        $fields = 'Name', 'ParentName', (ConvertTo-Word Type { "$($_.Type)" })
        $domains = @(Get-Answer { Get-ClusterFaultDomain @session | Select-Object -Property $fields })
    }
    if (Test-Command Get-SRGroup) {
        $fields = 'Name', 'IsPrimary', (ConvertTo-Word ReplicationMode { "$($_.ReplicationMode)" }),
            (ConvertTo-Word ReplicationStatus { "$($_.ReplicationStatus)" })
        $replication = Get-List { Get-SRGroup @session | Select-Object -Property $fields }
    }
    if ($clusters -and $clusters[0].S2DEnabled) {
        $fields = 'FriendlyName', 'Size', 'NumberOfDataCopies', (ConvertTo-Word HealthStatus { "$($_.HealthStatus)" })
        $virtualDisks = Get-List { Get-VirtualDisk @session | Select-Object -Property $fields }
    }
}
if (-not $ComputerName) {
    $ComputerName = if ($nodes) { $nodes | ForEach-Object { $_.Name } } else { $env:COMPUTERNAME }
}

$hosts = @(foreach ($computer in $ComputerName) {
    Get-Answer {
        $hyperv = Get-VMHost -ComputerName $computer
        # These need WinRM. Without it, the host keeps what Hyper-V reports.
        $processors = $system = $hardware = $adapterMbit = $null
        try {
            $processors = @(Get-CimInstance -ClassName Win32_Processor -ComputerName $computer)
            $system = Get-CimInstance -ClassName Win32_OperatingSystem -ComputerName $computer
            $hardware = Get-CimInstance -ClassName Win32_ComputerSystem -ComputerName $computer
            $connected = 'PhysicalAdapter = TRUE AND NetConnectionStatus = 2'
            $adapters = Get-CimInstance -ClassName Win32_NetworkAdapter -ComputerName $computer -Filter $connected
            $adapterMbit = [math]::Floor(($adapters | Measure-Object -Property Speed -Maximum).Maximum / 1000000)
        } catch { Write-Warning "$computer`: $($_.Exception.Message)" }
        $cpu = $processors | Select-Object -First 1
        [pscustomobject]@{
            Name = $computer
            MemoryCapacity = $hyperv.MemoryCapacity
            LogicalProcessorCount = $hyperv.LogicalProcessorCount
            Processor = $cpu.Name
            Sockets = if ($processors) { $processors.Count } else { $null }
            CoresPerSocket = $cpu.NumberOfCores
            OperatingSystem = $system.Caption
            Manufacturer = $hardware.Manufacturer
            Model = $hardware.Model
            AdapterMbit = $adapterMbit
            MaximumVirtualMachineMigrations = $hyperv.MaximumVirtualMachineMigrations
            VirtualMachineMigrationPerformanceOption = "$($hyperv.VirtualMachineMigrationPerformanceOption)"
            Switches = Get-List { Get-VMSwitch -ComputerName $computer | ForEach-Object { $_.Name } }
        }
    }
})

$adapters = @(); $teams = @(); $priorities = @()
foreach ($computer in $ComputerName) {
    # These need WinRM too. A cmdlet that finds nothing for an adapter reports an error, which is no fault.
    $on = @{ CimSession = $computer; ErrorAction = 'SilentlyContinue' }
    try {
        $all = @(Get-NetAdapter -CimSession $computer)
        $virtual = @(Get-VMNetworkAdapter -ManagementOS -ComputerName $computer)
        $own = @(foreach ($adapter in $all) {
            $alias = $adapter.Name
            $vnic = $virtual | Where-Object { "vEthernet ($($_.Name))" -eq $alias } | Select-Object -First 1
            $jumbo = Get-NetAdapterAdvancedProperty @on -Name $alias -RegistryKeyword '*JumboPacket'
            $routes = Get-NetRoute @on -InterfaceAlias $alias | Where-Object { '0.0.0.0', '::' -notcontains $_.NextHop }
            $canMap = $vnic -and (Test-Command Get-VMNetworkAdapterTeamMapping)
            [pscustomobject]@{
                ComputerName = $computer
                Name = $alias
                IsVirtual = [bool] $vnic
                Mbit = [math]::Floor($adapter.Speed / 1000000)
                VlanId = if ($vnic) { (Get-VMNetworkAdapterVlan -VMNetworkAdapter $vnic).AccessVlanId } else { [int] $adapter.VlanID }
                MappedTo = if ($canMap) { "$((Get-VMNetworkAdapterTeamMapping -VMNetworkAdapter $vnic).NetAdapterName)" } else { $null }
                JumboPacket = if ($jumbo) { [int] @($jumbo.RegistryValue)[0] } else { $null }
                Mtu = (Get-NetIPInterface @on -InterfaceAlias $alias | Select-Object -First 1).NlMtu
                Addresses = @(Get-NetIPAddress @on -InterfaceAlias $alias | ForEach-Object { "$($_.IPAddress)/$($_.PrefixLength)" })
                Routes = @($routes | Where-Object { $_ } | ForEach-Object { $_.DestinationPrefix })
                RegistersInDns = (Get-DnsClient @on -InterfaceAlias $alias).RegisterThisConnectionsAddress
                Rdma = [bool] (Get-NetAdapterRdma @on -Name $alias).Enabled
                Qos = [bool] (Get-NetAdapterQos @on -Name $alias).Enabled
            }
        })
        foreach ($switch in @(Get-VMSwitch -ComputerName $computer | Where-Object { $_.EmbeddedTeamingEnabled })) {
            $ports = @($all | Where-Object { $switch.NetAdapterInterfaceDescriptions -contains $_.InterfaceDescription })
            $teams += [pscustomobject]@{ ComputerName = $computer; Name = $switch.Name; Kind = 'SET'; Members = @($ports | ForEach-Object { $_.Name }) }
        }
        foreach ($team in @(Get-NetLbfoTeam @on)) {
            $teams += [pscustomobject]@{ ComputerName = $computer; Name = $team.Name; Kind = 'LBFO'; Members = @($team.Members) }
        }
        $adapters += $own
        # These cmdlets come with the feature Data Center Bridging.
        if (($own | Where-Object { $_.Qos }) -and (Test-Command Get-NetQosFlowControl)) {
            $classes = @(Get-NetQosTrafficClass @on)
            $tagged = @(Get-NetQosPolicy @on | ForEach-Object { $_.PriorityValue8021Action })
            foreach ($flow in @(Get-NetQosFlowControl @on)) {
                $class = $classes | Where-Object { $_.Priority -contains $flow.Priority } | Select-Object -First 1
                $priorities += [pscustomobject]@{
                    ComputerName = $computer
                    Priority = $flow.Priority
                    FlowControl = $flow.Enabled
                    BandwidthPercentage = $class.BandwidthPercentage
                    HasPolicy = $tagged -contains $flow.Priority
                }
            }
        }
    } catch { Write-Warning "$computer`: $($_.Exception.Message)" }
}

$vms = @(foreach ($computer in $ComputerName) {
    Get-Answer {
        foreach ($vm in @(Get-VM -ComputerName $computer)) {
            $files = @(Get-Answer { Get-VHD -ComputerName $computer -VMId $vm.VMId })
            $memory = Get-Answer { Get-VMMemory -VM $vm }
            $processor = Get-Answer { Get-VMProcessor -VM $vm }
            [pscustomobject]@{
                Name = $vm.Name
                VMId = "$($vm.VMId)"
                ComputerName = $computer
                State = "$($vm.State)"
                IsClustered = $vm.IsClustered
                Generation = $vm.Generation
                ProcessorCount = $vm.ProcessorCount
                DynamicMemoryEnabled = $vm.DynamicMemoryEnabled
                MemoryStartup = $vm.MemoryStartup
                MemoryMinimum = $vm.MemoryMinimum
                MemoryMaximum = $vm.MemoryMaximum
                MemoryDemand = $vm.MemoryDemand
                MemoryAssigned = $vm.MemoryAssigned
                Buffer = $memory.Buffer
                CompatibilityForMigrationEnabled = $processor.CompatibilityForMigrationEnabled
                DiskSize = ($files | Measure-Object -Property Size -Sum).Sum
                VlanId = Get-Answer { @(Get-VMNetworkAdapterVlan -VM $vm)[0].AccessVlanId }
                VlanIds = @(Get-Answer { Get-VMNetworkAdapterVlan -VM $vm } | ForEach-Object { $_.AccessVlanId }) -join ', '
                IPAddresses = @($vm.NetworkAdapters | ForEach-Object { $_.IPAddresses }) -join ', '
            }
        }
    }
})

$inventory = [ordered]@{
    Format = 'geocluster/inventory/2'
    Made = (Get-Date).ToString('yyyy-MM-dd')
    Cluster = $clusters
    Nodes = $nodes
    Quorum = $quorum
    FaultDomains = $domains
    Groups = $groups
    AccessPoint = $accessPoint
    Networks = $networks
    Disks = $disks
    SharedVolumes = $volumes
    Replication = $replication
    VirtualDisks = $virtualDisks
    Hosts = $hosts
    Adapters = $adapters
    Teams = $teams
    Priorities = $priorities
    VMs = $vms
}
$inventory | ConvertTo-Json -Depth 4 | Out-File -FilePath $Path -Encoding utf8
Write-Output "$Path`: $($hosts.Count) hosts, $($vms.Count) VMs"
