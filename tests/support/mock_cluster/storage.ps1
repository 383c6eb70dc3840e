# Disks, Storage Spaces Direct, Storage Replica and the arrays' tools. Placeholders stand for the values they name.

function numbered([int] $Number) { $Luns.Where({ $_.Number -eq $Number })[0] ?? $(throw "There is no disk $Number.") }
function Set-Disk { [CmdletBinding()] param([int] $Number, [bool] $IsOffline) (numbered $Number).IsOnline = -not $IsOffline }
function Initialize-Disk { [CmdletBinding()] param([int] $Number, [ValidateSet('GPT', 'MBR')] [string] $PartitionStyle, [string] $CimSession)
    if (-not (numbered $Number).IsOnline) { throw "Disk $Number is offline." }
    absent (numbered $Number).Style
    (numbered $Number).Style = $PartitionStyle
}
function Get-Disk { [CmdletBinding()] param([int] $Number, [string] $CimSession, [Parameter(ValueFromPipeline)] $VirtualDisk)
    if (-not $VirtualDisk -and -not $PSBoundParameters.ContainsKey('Number')) { return }
    $lun = $VirtualDisk ? (find $Luns $VirtualDisk.FriendlyName 'The disk') : (numbered $Number)
    @{ Number = $lun.Number; PartitionStyle = $lun.Style ?? 'RAW' }
}
function Get-Partition { [CmdletBinding()] param([int] $DiskNumber, [string] $CimSession) @{ Type = 'Reserved' }; if ((numbered $DiskNumber).HasPartition) { @{ Type = 'Basic' } } }
function Rename-Item { [CmdletBinding()] param([string] $Path, [string] $NewName)
    $folder = $Volumes.SharedVolumeInfo.Where({ $_.FriendlyVolumeName -eq $Path })[0]
    absent $Volumes.SharedVolumeInfo.Where({ $_.FriendlyVolumeName -eq "C:\ClusterStorage\$NewName" })
    $folder.FriendlyVolumeName = "C:\ClusterStorage\$NewName"
}
function New-Partition { [CmdletBinding()] param([int] $DiskNumber, [switch] $UseMaximumSize, [switch] $AssignDriveLetter, [string] $CimSession)
    absent (numbered $DiskNumber).HasPartition
    (numbered $DiskNumber).HasPartition = $true
    (numbered $DiskNumber).HasLetter = [bool] $AssignDriveLetter
    numbered $DiskNumber
}
function Format-Volume {
    [CmdletBinding()] param([ValidateSet('NTFS', 'ReFS')] [string] $FileSystem, [string] $NewFileSystemLabel, [Parameter(ValueFromPipeline)] $Partition)
    process { $Partition.Label = $NewFileSystemLabel }
}
function Get-Volume { [CmdletBinding()] param([string] $CimSession, [string] $FileSystemLabel)
    if ($Lab.Sites -or -not $Cluster) {
        $lun = $Luns.Where({ $_.Label -eq $FileSystemLabel -and $_.HasLetter })[0]
        $isThere = $Lab.Sites ? (siteWith $CimSession).Volumes -contains $FileSystemLabel : $lun
        return $isThere ? [pscustomobject] @{ DriveLetter = [char] 'V' } : $(throw "$CimSession has no drive $FileSystemLabel.")
    }
    $disk = $Resources.Where({ $_.Lun.Label -eq $FileSystemLabel -and $_.State -eq 'Online' -and $_.OwnerNode.Name -eq $CimSession })
    if (-not $disk) { throw "$CimSession has no volume $FileSystemLabel." }
    [pscustomobject] @{ Path = "\\?\Volume{$($disk[0].Lun.Number)}\" }
}

function Enable-ClusterStorageSpacesDirect { [CmdletBinding()] param([string] $PoolFriendlyName)
    running
    if (@($Nodes.Site | Select-Object -Unique).Count -gt 1 -and $Domains.Where({ $_.Type -eq 'Node' -and -not $_.ParentName })) { throw 'A node is in no rack.' }
    absent $Cluster.S2DEnabled
    $Cluster.S2DEnabled = 1
    # Nodes that lie directly in sites get a pool for each site (S197).
    $sites = $Nodes.Where({ siteOf $_ }) | Group-Object { siteOf $_ }
    $script:Pool = $sites ? $sites.ForEach({ [pscustomobject] @{ Name = "<POOL of $($_.Name)>"; Site = $_.Group[0].Site } }) : [Named] @{ Name = $PoolFriendlyName }
}
function Get-StorageNode { [CmdletBinding()] param() }
function Get-StoragePool { [CmdletBinding()] param([string] $FriendlyName, [bool] $IsPrimordial) find @($Pool) ($FriendlyName ? $FriendlyName : $null) 'The pool' }
function Set-StoragePool { [CmdletBinding()] param([string] $FriendlyName, [string] $NewFriendlyName) (Get-StoragePool $FriendlyName).Name = $NewFriendlyName }
function Update-StoragePool { [CmdletBinding()] param([string] $FriendlyName) $null = Get-StoragePool $FriendlyName }
function Get-StorageJob { [CmdletBinding()] param() $Luns.Where({ $_.State -eq 'SyncInProg' }).ForEach({ "$($_.Name)-Repair" }) }
function Get-StorageTier { [CmdletBinding()] param([string] $FriendlyName)
    # From 2022 on, a pool of two nodes comes with the template (S110).
    if ($FriendlyName) { answer $PSCmdlet ($FriendlyName -eq ($Lab.Year -ge 2022 -and $Nodes.Count -eq 2 ? 'NestedMirrorOnSSD' : $Lab.Tier)) }
}
function New-StorageTier { [CmdletBinding()]
    param([string] $StoragePoolFriendlyName, [string] $FriendlyName, [ValidateSet('Mirror')] [string] $ResiliencySettingName, [ValidateSet('SSD', 'HDD')] [string] $MediaType, [ValidateSet(4)] [int] $NumberOfDataCopies)
    $null = Get-StoragePool $StoragePoolFriendlyName
    absent (Get-StorageTier $FriendlyName -ErrorAction SilentlyContinue)
    $Lab.Tier = $FriendlyName
}
function New-Volume {
    [CmdletBinding()]
    param(
        [string] $StoragePoolFriendlyName, [string] $FriendlyName, [uint64] $Size, [ValidateSet('CSVFS_ReFS', 'CSVFS_NTFS', 'ReFS')] [string] $FileSystem,
        [ValidateSet('Mirror', 'Parity')] [string] $ResiliencySettingName, [int] $PhysicalDiskRedundancy, [int] $NumberOfDataCopies, [string] $CimSession,
        [string] $StorageTierFriendlyNames, [uint64] $StorageTierSizes
    )
    if ($StorageTierFriendlyNames) { $null = Get-StorageTier $StorageTierFriendlyNames; $Size = $StorageTierSizes; $PhysicalDiskRedundancy = 3 }
    absent ($FriendlyName -in $Lab.VirtualDisks)
    $Lab.VirtualDisks += @($FriendlyName)
    $site = (Get-StoragePool $StoragePoolFriendlyName).Site
    $disk = resource "Cluster Virtual Disk ($FriendlyName)" 'Physical Disk' $Groups[1]
    if ($FileSystem -eq 'ReFS') {
        # A site's pool: the disk appears in Available Storage, which must be at that site (S198).
        if ((server $CimSession).Site -ne $site -or $Groups[1].OwnerNode.Site -ne $site) { throw "$StoragePoolFriendlyName is at the other site." }
        $disk.Lun = $Luns.Where({ $_.Name -eq $FriendlyName -and $_.Home -eq $site })[0] ?? @{ Name = $FriendlyName; Writable = $site }
        $disk.Lun.Copies = $PhysicalDiskRedundancy + 1
        $Events.Add("created: $FriendlyName at $site")
        return
    }
    $disk.Lun = @{ Name = $FriendlyName; Kind = 'pool'; Size = $Size; Copies = $PhysicalDiskRedundancy + 1; Writable = '*'; Away = '*'; State = 'Synchronized' }
    $disk.State = 'Online'
    $script:Luns += $disk.Lun
    Add-ClusterSharedVolume $disk.Name
}
function New-VirtualDisk {
    [CmdletBinding()]
    param([string] $CimSession, [string] $StoragePoolFriendlyName, [string] $FriendlyName, [uint64] $Size, [string] $ResiliencySettingName, [int] $PhysicalDiskRedundancy)
    # The same cluster disk as that of a volume, but it still needs a partition.
    New-Volume @PSBoundParameters -FileSystem ReFS
    (find $Luns $FriendlyName 'The disk').IsOnline = $true
}
function drainPool {
    # A drain needs healthy volumes, and they need a repair once the node is resumed
    # (github.com/MicrosoftDocs/azure-stack-docs, azure-local/manage/maintain-servers.md).
    foreach ($lun in $Luns.Where({ $_.Kind -eq 'pool' })) {
        if ($lun.State -ne 'Synchronized') { throw "It is not safe to drain: $($lun.Name) is not healthy." }
        $lun.State = 'Suspended'
    }
}
function scaleUnits { $Nodes.ForEach({ [pscustomobject] @{ FriendlyName = $_.Name } }) }
function Get-StorageFaultDomain { [CmdletBinding()] param([ValidateSet('StorageScaleUnit')] [string] $Type) scaleUnits }
function Get-StorageScaleUnit { [CmdletBinding()] param([string] $FriendlyName)
    since 2019 $PSBoundParameters FriendlyName
    (scaleUnits).Where({ $_.FriendlyName -eq $FriendlyName })
}
function Get-PhysicalDisk { [CmdletBinding()] param([Parameter(ValueFromPipeline)] $StoragePool) @{ OperationalStatus = $Lab['InMaintenance'] ? 'In Maintenance Mode' : 'OK' } }
function Enable-StorageMaintenanceMode { [CmdletBinding()] param([Parameter(Mandatory, ValueFromPipeline)] $InputObject)
    process {
        if ((Get-ClusterNode $InputObject.FriendlyName).State -ne 'Paused') { throw 'Drain the node first.' }
        $Lab.InMaintenance = $InputObject.FriendlyName
        $Events.Add("maintenance mode on: $($InputObject.FriendlyName)")
    }
}
function Disable-StorageMaintenanceMode { [CmdletBinding()] param([Parameter(Mandatory, ValueFromPipeline)] $InputObject)
    process {
        if ((Get-ClusterNode $InputObject.FriendlyName).State -ne 'Paused') { throw 'The node was resumed too early.' }
        $Lab.InMaintenance = $null
        $Events.Add("maintenance mode off: $($InputObject.FriendlyName)")
    }
}
function repairPool { foreach ($lun in $Luns.Where({ $_.Kind -eq 'pool' -and $_.State -eq 'Suspended' })) { $lun.State = 'SyncInProg' } }
function Get-VirtualDisk { [CmdletBinding()] param([string] $FriendlyName, [string] $CimSession)
    if ($FriendlyName) { return answer $PSCmdlet ($FriendlyName -in $Lab.VirtualDisks ? @{ FriendlyName = $FriendlyName } : $null) }
    foreach ($lun in $Luns) {
        $health = $lun.Kind -ne 'pool' -or $lun.State -eq 'Synchronized' ? 'Healthy' : 'Warning'
        [pscustomobject] @{ FriendlyName = $lun.Name; Size = $lun.Size; NumberOfDataCopies = $lun.Copies; HealthStatus = $health }
    }
}

function unit([string] $Name) { ($found = $Luns.Where({ $_.Unit -eq $Name })) ? $found : $(throw "There is no group $Name.") }
function expect($Lun, [string[]] $States) { if ($Lun.State -notin $States) { throw "$($Lun.Name) is $($Lun.State)." } }
function promote($Lun) {
    if (-not $LostSite) { throw 'A forced failover while the other array answers splits the pair.' }
    $Lun.Writable = $Lun.Away; $Lun.State = 'Failed Over'
    $Events.Add("changed: $($Lun.Name) promoted")
}
function giveBack($Lun, [string] $From) {
    expect $Lun $From
    if ($Vms.Where({ $_.Disk.Lun -eq $Lun -and $_.State -eq 'Running' })) { throw "VMs are writing to $($Lun.Name)." }
    $Lun.Writable = $Lun.Home; $Lun.State = 'Synchronized'
    $Events.Add("changed: $($Lun.Name) failed back")
}
function copyOver($Lun, [string[]] $From, [string] $State) {
    if ($LostSite) { throw 'The other array does not answer.' }
    expect $Lun $From
    $Lun.State = $State
    $Events.Add("changed: $($Lun.Name) overwritten")
}

function owns([string] $Node, $Lun) {
    # The source node must own its CSV (storage-replica-known-issues on learn.microsoft.com).
    if ($Volumes.Where({ $_.Lun -eq $Lun -and $_.OwnerNode.Name -ne $Node })) { throw "$($Lun.Name) cannot be found on $Node." }
}
function Test-SRTopology {
    [CmdletBinding()]
    param(
        [string] $SourceComputerName, [string[]] $SourceVolumeName, [string] $SourceLogVolumeName, [string] $DestinationComputerName,
        [string[]] $DestinationVolumeName, [string] $DestinationLogVolumeName, [int] $DurationInMinutes, [string] $ResultPath
    )
    feature Storage-Replica
    foreach ($lun in $Luns.Where({ "<SOURCE DATA $($_.Name)>" -in $SourceVolumeName })) {
        owns $SourceComputerName $lun
        if (-not $lun.HasLetter) { throw "$($lun.Name) has no drive letter." }
    }
    if ($Lab.Folders -notcontains $ResultPath) { throw "$ResultPath does not exist." }
}
function New-SRPartnership {
    [CmdletBinding()]
    param(
        [string] $SourceComputerName, [string] $SourceRGName, [string[]] $SourceVolumeName, [string] $SourceLogVolumeName,
        [string] $DestinationComputerName, [string] $DestinationRGName, [string[]] $DestinationVolumeName, [string] $DestinationLogVolumeName,
        [ValidateSet('Synchronous', 'Asynchronous')] [string] $ReplicationMode = 'Synchronous', [switch] $EnableConsistencyGroups,
        [ValidateSet('FileBased', 'Raw')] [string] $LogType
    )
    since 2025 $PSBoundParameters LogType
    $unformatted = $Luns.Where({ $_.HasPartition -and -not $_.Label })
    if ($LogType -eq 'Raw' -and $unformatted.Count -lt 2) { throw 'The Enhanced Log needs unformatted partitions (S586).' }
    if ($LogType -ne 'Raw' -and $unformatted) { throw 'The traditional log needs a file system.' }
    feature Storage-Replica
    foreach ($lun in unit $SourceRGName) {
        if ((server $SourceComputerName).Site -ne $lun.Home -or (server $DestinationComputerName).Site -ne $lun.Away) { throw "$SourceRGName is not at these sites." }
        if ($Resources.Where({ $_.Lun -eq $lun -and $_.OwnerGroup -eq $Groups[1] })) { throw 'The source must be a CSV or belong to a role.' }
        owns $SourceComputerName $lun
        absent $lun.IsPaired
        if ($Groups[1].OwnerNode.Name -ne $SourceComputerName) { throw 'Available Storage, with the source log, is on another node (S198).' }
        $lun.IsPaired = $true; $lun.Mode = $ReplicationMode; $lun.State = 'SyncInProg'; $lun.Copy = $DestinationRGName
    }
}
function Get-SRPartnership { [CmdletBinding()] param()
    $Luns.Where({ $_.IsPaired }).ForEach({ [pscustomobject] @{ SourceComputerName = 'source'; SourceRGName = $_.Unit; DestinationComputerName = 'destination'; DestinationRGName = $_.Copy } })
}
function Set-SRNetworkConstraint {
    # In a stretch cluster, the interfaces are cluster networks (storage-replica-frequently-asked-questions).
    [CmdletBinding()]
    param(
        [string] $SourceComputerName, [string] $SourceRGName, [Parameter(Mandatory)] [string[]] $SourceNWInterface,
        [string] $DestinationComputerName, [string] $DestinationRGName, [Parameter(Mandatory)] [string[]] $DestinationNWInterface
    )
    $addresses = (Get-ClusterNetwork ($SourceNWInterface + $DestinationNWInterface)).ForEach({ $_.Address }) | Select-Object -Unique
    foreach ($lun in unit $SourceRGName) {
        if ($lun.Copy -ne $DestinationRGName) { throw "$SourceRGName has no such partnership." }
        $lun.Constraint = $SourceNWInterface
    }
    $Events.Add("constrained: $SourceRGName to $addresses")
}
function Get-SRNetworkConstraint {
    [CmdletBinding()] param([string] $SourceComputerName, [string] $SourceRGName, [string] $DestinationComputerName, [string] $DestinationRGName)
    (unit $SourceRGName).Constraint
}
function Set-SRPartnership {
    [CmdletBinding()] param([string] $NewSourceComputerName, [string] $SourceRGName, [string] $DestinationComputerName, [string] $DestinationRGName,
        [string] $SourceComputerName, [ValidateSet('Synchronous', 'Asynchronous')] [string] $ReplicationMode)
    if ($ReplicationMode) { (unit $SourceRGName).ForEach({ $_.Mode = $ReplicationMode }) }
    elseif ($away = $Luns.Where({ $_.Copy -eq $SourceRGName })) { $away.ForEach({ promote $_ }) }
    else { (unit $SourceRGName).ForEach({ giveBack $_ Synchronized }) }
}
function Get-SRGroup { [CmdletBinding()] param([string[]] $Name)
    # What the group of a lost site reports is not documented, so nothing may rely on it.
    if ($LostSite -and $Luns.Where({ $_.Unit -in $Name -and $_.Home -eq $LostSite })) { throw "$Name is at the lost site." }
    $groups = foreach ($lun in $Luns.Where({ $_.IsPaired })) {
        $status = $lun.State -eq 'Synchronized' ? 'ContinuouslyReplicating' : 'RecoveringFromReplicationLog'
        $replica = [pscustomobject] @{ ReplicationStatus = $status; NumOfBytesRemaining = 0 }
        [pscustomobject] @{ Name = $lun.Copy -in $Name ? $lun.Copy : $lun.Unit; IsPrimary = $lun.Copy -notin $Name; ReplicationMode = $lun.Mode; ReplicationStatus = $status; Replicas = @($replica) }
    }
    find $groups $Name 'The replication group'
}

function Invoke-MockPairAction([string[]] $Names, [string] $Array, [string] $Action) {
    # What the checklist asks for in words, on the array that it names.
    if ($Lab.Arrays[$Array] -eq $LostSite) { throw 'The array does not answer.' }
    foreach ($name in $Names) {
        if ($Action -in 'failover', 'promotion') { unit $name | ForEach-Object { promote $_ } } else { symrdf -g $name $Action }
    }
}
function symrdf {
    if ($args[0] -ne '-g') { throw "symrdf $args" }
    foreach ($lun in unit $args[1]) {
        switch ("$($args | Select-Object -Skip 2)") {
            'query' { $lun.State }
            'update' { copyOver $lun 'Failed Over', 'R1 Updated' 'R1 UpdInProg' }
            'failback' { giveBack $lun 'R1 Updated' }
            'resume' { copyOver $lun Suspended SyncInProg }
            default { throw "symrdf has no action $_." }
        }
    }
}
function naviseccli {
    if ("$args" -notmatch '^-h <SP of (.+)> mirror -a?sync -(list|promote|sync)\w* -name (.+?)( -imageuid <.+>)?$') { throw "naviseccli $args" }
    $site, $action = $Lab.Arrays[$Matches[1]], $Matches[2]
    if ($site -eq $LostSite) { throw 'The array does not answer.' }
    foreach ($lun in unit $Matches[3]) {
        if ($action -eq 'list') { $lun.State }
        elseif ($action -eq 'sync') {
            if ($site -ne $lun.Writable) { throw 'Only the primary image can be synchronized from.' }
            copyOver $lun 'Failed Over', 'Suspended' SyncInProg
        }
        elseif ($site -eq $lun.Writable) { throw 'Only a secondary image can be promoted.' }
        else { giveBack $lun Synchronized }
    }
}

if ($Lab.Year -lt 2016) { Remove-Item -Path Function:*-ClusterFaultDomain, Function:*-SR*, Function:*StorageSpacesDirect }
if ($Lab.Year -lt 2016) { Remove-Item -Path Function:*TeamMapping, Function:Set-VMSwitchTeam }
# Windows Server 2008 R2 has cmdlets for clusters, but none for Hyper-V or disks.
$offered = $Lab.Year -lt 2012 ? ('*-Cluster*', '*-Mock*', '*-Computer', 'Get-Credential', 'Get-WmiObject', 'Rename-Item', 'Stop-Service', 'Set-Service', 'Add-WindowsFeature') : @('*-*')
Export-ModuleMember -Function ($offered + 'net', 'ping', 'symrdf', 'naviseccli', '*rcopy*', 'security', 'snapmirror')
