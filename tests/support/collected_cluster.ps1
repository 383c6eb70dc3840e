# Runs the collector against read-only mock cmdlets, once for each *.lab.json in a folder. collected_cluster.py writes
# those files. The names of the cmdlets' parameters and properties are those of Microsoft's reference.
param([string] $Folder, [string] $Collector)
$ErrorActionPreference = 'Stop'

function clusterNamed([string] $Name) {
    $found = $Name ? ($lab.Clusters | Where-Object { $Name -in $_.Cluster.Name, $_.Broker }) : ($lab.Clusters | Where-Object IsLocal)
    $found ?? $(throw "There is no cluster $Name.")
}
function server([string] $Name) {
    ($lab.Servers | Where-Object { $_.Name -eq $Name -and -not $_.IsSilent }) ?? $(throw 'The RPC server is unavailable.')
}
function isRefused($Cmdlet) {
    # Windows generates the CIM cmdlets as functions of a module, so they do not see a script's $ErrorActionPreference.
    if (-not $lab.RefusesCim) { return $false }
    Write-Error 'Access is denied.' -ErrorAction ($Cmdlet.MyInvocation.BoundParameters['ErrorAction'] ?? 'Continue')
    $true
}

function Get-Cluster { [CmdletBinding()] param($Name) (clusterNamed $Name).Cluster }
function Get-ClusterNode { [CmdletBinding()] param($Cluster) (clusterNamed $Cluster).Nodes }
function Get-ClusterQuorum { [CmdletBinding()] param($Cluster) (clusterNamed $Cluster).Quorum }
function Get-ClusterResource { [CmdletBinding()] param($Cluster) (clusterNamed $Cluster).Resources }
function Get-ClusterGroup { [CmdletBinding()] param($Cluster) (clusterNamed $Cluster).Groups }
function Get-ClusterNetwork { [CmdletBinding()] param($Cluster) (clusterNamed $Cluster).Networks }
function Get-ClusterSharedVolume { [CmdletBinding()] param($Cluster) (clusterNamed $Cluster).Volumes }
function Get-ClusterResourceType { [CmdletBinding()] param($Cluster, $Name) (clusterNamed $Cluster).VmType }
function Get-ClusterFaultDomain { [CmdletBinding()] param($CimSession) if (-not (isRefused $PSCmdlet)) { (clusterNamed $CimSession).Domains } }
function Get-ClusterParameter { [CmdletBinding()] param($Name, [Parameter(ValueFromPipeline)] $InputObject) @{ Value = $InputObject.Parameters.$Name } }
function Get-ClusterOwnerNode { [CmdletBinding()] param([Parameter(ValueFromPipeline)] $InputObject) @{ OwnerNodes = $InputObject.Owners } }
function Get-SRGroup { [CmdletBinding()] param($CimSession) if (-not (isRefused $PSCmdlet)) { (clusterNamed $CimSession).Replication } }
function Get-VirtualDisk { [CmdletBinding()] param($CimSession) (clusterNamed $CimSession).VirtualDisks }
function Get-StorageNode { [CmdletBinding()] param($CimSession) (clusterNamed $CimSession).Nodes }
function Get-StoragePool { [CmdletBinding()] param($CimSession, [bool] $IsPrimordial) clusterNamed $CimSession }
function Get-PhysicalDisk {
    [CmdletBinding()] param($CimSession, $StorageNode, [switch] $PhysicallyConnected, [Parameter(ValueFromPipeline)] $StoragePool)
    if ($StoragePool) { return $StoragePool.Nodes.Drives }
    $StorageNode.Drives
    [pscustomobject] @{ UniqueId = "boot-$($StorageNode.Name)"; Usage = 'Auto-Select'; Size = 240GB }
}
function Get-CimAssociatedInstance { [CmdletBinding()] param($ResultClassName, [Parameter(ValueFromPipeline)] $InputObject) process { $InputObject.Partition } }
function Get-CimInstance { [CmdletBinding()] param($ClassName, $ComputerName, $CimSession, $Namespace, $Filter)
    $ClassName -eq 'MSCluster_Resource' ? (clusterNamed $CimSession).Resources : (server $ComputerName).$ClassName
}

function Get-Disk { [CmdletBinding()] param($CimSession) if (-not (isRefused $PSCmdlet)) { (server $CimSession).Disks } }
function Get-VMHost { [CmdletBinding()] param($ComputerName) (server $ComputerName).VMHost }
function Get-VMSwitch { [CmdletBinding()] param($ComputerName) (server $ComputerName).Switch }
function Get-NetLbfoTeam { [CmdletBinding()] param($CimSession) (server $CimSession).Teams }
function Get-NetAdapter { [CmdletBinding()] param($CimSession, [switch] $Physical)
    if (-not (isRefused $PSCmdlet)) { (server $CimSession).Adapters | Where-Object { -not $Physical -or $_.IsPort } }
}
function Get-VMNetworkAdapter { [CmdletBinding()] param($ComputerName, [switch] $ManagementOS) (server $ComputerName).Virtual }
function Get-VMNetworkAdapterVlan { [CmdletBinding()] param($VM, $VMNetworkAdapter) ($VM ?? $VMNetworkAdapter).Vlans }
function Get-VMNetworkAdapterTeamMapping { [CmdletBinding()] param($VMNetworkAdapter) $VMNetworkAdapter }
function adapter($Computer, $Alias) { (server $Computer).Adapters | Where-Object Name -eq $Alias }
function Get-NetIPAddress { [CmdletBinding()] param($CimSession, $InterfaceAlias) (adapter $CimSession $InterfaceAlias).Addresses }
function Get-NetIPInterface { [CmdletBinding()] param($CimSession, $InterfaceAlias) adapter $CimSession $InterfaceAlias }
function Get-NetRoute {} function Get-DnsClient {} function Get-NetAdapterRdma {} function Get-NetAdapterQos {}
function Get-NetAdapterAdvancedProperty {}

function Get-VM { [CmdletBinding()] param($ComputerName) (server $ComputerName).Vms }
function Get-VMMemory { [CmdletBinding()] param($VM) $VM }
function Get-VMProcessor { [CmdletBinding()] param($VM) $VM }
function Get-VMReplication { [CmdletBinding()] param($VM) $VM.Replication }
function Get-VHD { [CmdletBinding()] param($ComputerName, $VMId)
    foreach ($file in ((server $ComputerName).Vms | Where-Object VMId -eq $VMId).HardDrives) {
        if ($file.IsLocked) { Write-Error 'The object is in use.' } else { $file }
    }
}

foreach ($path in Get-ChildItem -Path $Folder -Filter *.lab.json) {
    $lab = Get-Content -Raw -LiteralPath $path | ConvertFrom-Json
    $env:COMPUTERNAME = $lab.Servers[0].Name
    $null = & $Collector -AllowPowerShell7 -ComputerName $lab.Asked -Path ("$path" -replace '\.lab\.json$', '.json') -WarningAction SilentlyContinue
}
