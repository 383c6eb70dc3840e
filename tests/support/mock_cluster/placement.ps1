# What Windows does by itself while time passes, the links between the sites, and roles that are not VMs.

function siteOf($Node) {
    $parent = $Domains.Where({ $_.Name -eq $Node.Name }).ParentName
    $Domains.Where({ $_.Name -eq $parent -and $_.Type -eq 'Site' }).Name
}
function Wait-MockPlacement {
    # A running VM follows the site fault domain that owns its CSV, whatever the preferred site (S46, S140).
    if (-not $Cluster -or -not $HasQuorum) { return }
    foreach ($group in @(roles).Where({ $_.State -eq 'Online' -and $_.Vm.Disk -in $Volumes })) {
        $site = siteOf $group.Vm.Disk.OwnerNode
        if (-not $site -or $site -eq (siteOf $group.OwnerNode)) { continue }
        $node = $Nodes.Where({ $_.State -eq 'Up' -and (siteOf $_) -eq $site -and (allowed $group $_) })[0]
        if ($node) { place $group $node Online; $Events.Add("drifted: $group") }
    }
}
function Invoke-MockColdStart {
    # Volumes and roles come up at their group's preferred site, or else at the cluster's (S140).
    foreach ($item in $Volumes + @(roles)) {
        $group = $item -is [Group] ? $item : $item.CsvGroup
        $site = $group.PreferredSite ? $group.PreferredSite : $Cluster.PreferredSite
        if (-not $site -or $site -eq (siteOf $item.OwnerNode)) { continue }
        $node = $Nodes.Where({ (siteOf $_) -eq $site })[0]
        if ($item -is [Group]) { place $item $node Online } else { $item.OwnerNode = $node }
        $Events.Add("drifted: $item")
    }
}
function balance($Node) {
    # From 2016, a node that joins takes VMs from busy nodes unless AutoBalancerMode is 0 (S141). All count as busy.
    if ($Lab.Year -lt 2016 -or $Cluster.AutoBalancerMode -eq 0) { return }
    $group = @(roles).Where({ $_.State -eq 'Online' -and $_.Vm.Disk -in $Volumes -and (allowed $_ $Node) })[0]
    if ($group) { place $group $Node Online; $Events.Add("drifted: $group") }
}

function Move-MockRoles([string] $Name) {
    # What a drain does. Suspend-ClusterNode leaves it out, so that it notices a role that a planned move has forgotten.
    foreach ($node in $Nodes.Where({ $_.Name -eq $Name })) {
        $other = $Nodes.Where({ $_ -ne $node }) | Sort-Object { $_.Site -ne $node.Site } | Select-Object -First 1
        foreach ($volume in $Volumes.Where({ $_.OwnerNode -eq $node })) {
            if ($volume.Lun.Kind -eq 'replica' -and $other.Site -ne $node.Site) { throw "$($volume.Name) was left on $Name." }
            Move-ClusterSharedVolume $volume.Name $other.Name
        }
        foreach ($group in @(roles).Where({ $_.OwnerNode -eq $node })) { place $group $other $group.State }
    }
}
function Write-MockWitness { $Events.Add("witness: $($Witness.Parameters.SharePath)") }
function Stop-MockWitness { $Witness.State = 'Failed' }
function Write-MockVoters { $Events.Add("voters: $($Nodes.Where({ $_.NodeWeight }).Name)") }

function Restore-MockLinks {
    # To the winner of a partition, the other site has failed. Its nodes kept running, so they rejoin by themselves.
    Start-MockSite
    foreach ($node in $Nodes.Where({ $_.State -eq 'Down' })) { $node.State = 'Up'; balance $node }
}

function newRole([string] $Name, [string] $Type, [string[]] $Storage, [string[]] $Addresses, [string] $NetworkName = $Name) {
    $group = [Group] @{ Name = $Name; GroupType = $Type; OwnerNode = $Groups[1].OwnerNode }
    foreach ($disk in $Storage.ForEach({ Get-ClusterResource $_ })) {
        if ($disk.OwnerGroup -ne $Groups[1] -or $disk.State -ne 'Online') { throw "$disk is not online in Available Storage." }
        $disk.OwnerGroup = $group
    }
    $script:Groups += $group
    $null = resource $NetworkName 'Network Name' $group @{ HostRecordTTL = 1200; RegisterAllProvidersIP = 0 }
    foreach ($address in $Addresses) { $null = resource "IP Address $address" 'IP Address' $group @{ Address = "$address" } }
    $group
}
function Add-ClusterFileServerRole { [CmdletBinding()] param([string] $Name, [Parameter(Mandatory)] [string[]] $Storage, [ipaddress[]] $StaticAddress)
    feature FS-FileServer
    $group = newRole $Name FileServer $Storage $StaticAddress
    $null = resource "File Server (\\$Name)" 'File Server' $group
    place $group $group.OwnerNode Online
}
function Add-ClusterGenericServiceRole {
    [CmdletBinding()] param([Parameter(Mandatory)] [string] $ServiceName, [string] $Name, [string[]] $Storage, [ipaddress[]] $StaticAddress)
    $group = newRole $Name GenericService $Storage $StaticAddress
    $null = resource $ServiceName 'Generic Service' $group
    place $group $group.OwnerNode Online
}
function Install-MockSqlServer([string] $Checklist) {
    # Setup creates the group on the node where it runs, with the names and disks that the checklist gives.
    if ($Checklist -notmatch '(?s)On (\S+), run .*network name (.+?), the instance .* resource group (.+?)\.(\n|$)') { throw $Checklist }
    $node, $networkName, $name = (target $Matches[1]), $Matches[2], $Matches[3]
    $disks = $Checklist -match 'Select the disks: (.+)\.' ? $Matches[1] -split ', | and ' : @()
    $addresses = $Checklist -match 'Enter the IP address: (.+)\.' ? $Matches[1] -split ', ' : @()
    if ($disks -and $Groups[1].OwnerNode -ne $node) { throw "The disks are not on $node." }
    $group = newRole $name Unknown $disks $addresses "SQL Network Name ($networkName)"
    foreach ($type in 'SQL Server', 'SQL Server Agent') { $null = resource $type $type $group }
    place $group $node Online
}
