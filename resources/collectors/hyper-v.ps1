<#
.SYNOPSIS
Writes what Geocluster Designer reads of Hyper-V hosts and their cluster into one JSON file.

.DESCRIPTION
It only reads. Run it as an administrator on a node of the cluster, or on a machine with the management tools for Hyper-V
and failover clusters. It needs Windows PowerShell 3 to 5.1, and hosts from Windows Server 2012 on. It reads no passwords or
access keys. What it cannot read is shown as a warning, and listed in the file under "Unread". If VMs use Hyper-V Replica,
it also reads the server or cluster to which they replicate.

Windows may refuse a script that came by mail or was downloaded. Read it, and then run these two commands. The second
lifts the execution policy for this one run. If a Group Policy demands signed scripts, have the script signed.

    Unblock-File .\hyper-v.ps1
    powershell.exe -ExecutionPolicy Bypass -File .\hyper-v.ps1

To read hosts with Windows Server 2012 or 2012 R2, run it on one of them.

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

$unread = New-Object System.Collections.ArrayList

function Add-Unread {
    param([string] $Command, [string] $Subject, $Failure)
    $text = $Failure.Exception.Message
    $null = $unread.Add([pscustomobject]@{ Command = $Command; Subject = $Subject; Error = $text })
    Write-Warning "$Command, $Subject`: $text"
}

function Get-Answer {
    param([string] $Command, [string] $Subject, [scriptblock] $Question)
    try { & $Question } catch { Add-Unread $Command $Subject $_ }
}

function Get-List {
    # A list, even of one item or none; $null if the question fails, so that "unknown" differs from "none".
    param([string] $Command, [string] $Subject, [scriptblock] $Question)
    try { , @(& $Question) } catch { Add-Unread $Command $Subject $_; $null }
}

function Get-Parameter {
    param($Owner, [string] $Name)
    Get-Answer Get-ClusterParameter $Owner.Name { ($Owner | Get-ClusterParameter -Name $Name).Value }
}

function Get-OwnerName {
    # The preferred owners of a group, or the possible owners of a resource.
    param($Owner)
    Get-List Get-ClusterOwnerNode $Owner.Name {
        ($Owner | Get-ClusterOwnerNode).OwnerNodes | Where-Object { $_ } | ForEach-Object { $_.Name }
    }
}

function Get-VlanId {
    # A VLAN is set either with Set-VMNetworkAdapterVlan or with Set-VMNetworkAdapterIsolation.
    param($Setting)
    $isolation = $Setting.ParentAdapter.IsolationSetting
    if ("$($isolation.IsolationMode)" -eq 'Vlan' -and $isolation.DefaultIsolationID) { $isolation.DefaultIsolationID }
    else { $Setting.AccessVlanId }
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

function Get-Inventory {
    # One cluster with its hosts and VMs, or hosts without a cluster.
    param([string] $Cluster, [string[]] $ComputerName, [switch] $IsStandalone)
    $which = @{}
    if ($Cluster) { $which.Cluster = $Cluster }
    $asked = if ($Cluster) { $Cluster } else { $env:COMPUTERNAME }

    $clusters = @()
    $nodes = @()
    $quorum = @()
    $groups = @()
    $domains = @()
    $accessPoint = $networks = $disks = $volumes = $replication = $virtualDisks = $drives = $null
    $state = ConvertTo-Word State { "$($_.State)" }
    if (-not $IsStandalone -and (Test-Command Get-ClusterNode)) {
        $nodes = @(Get-Answer Get-ClusterNode $asked {
            Get-ClusterNode @which | Select-Object -Property Name, NodeWeight, DynamicWeight, $state
        })
    }
    if ($nodes) {
        $name = @{}
        # The cmdlets that take a CIM session ignore this script's $ErrorActionPreference. Their failure would look like "none".
        $session = @{ ErrorAction = 'Stop' }
        if ($Cluster) { $name.Name = $Cluster; $session.CimSession = $Cluster }
        # A property that this version of Windows lacks is written as null.
        $fields = 'Name', 'Domain', 'SharedVolumesRoot', 'DynamicQuorum', 'PreferredSite', 'SameSubnetDelay',
            'SameSubnetThreshold', 'CrossSubnetDelay', 'CrossSubnetThreshold', 'CrossSiteDelay', 'CrossSiteThreshold',
            'ResiliencyDefaultPeriod', 'QuarantineThreshold', 'QuarantineDuration', 'MaximumParallelMigrations',
            'S2DEnabled', (ConvertTo-Word ResiliencyLevel { "$($_.ResiliencyLevel)" })
        $clusters = @(Get-Answer Get-Cluster $asked { Get-Cluster @name | Select-Object -Property $fields })

        $quorum = @(Get-Answer Get-ClusterQuorum $asked {
            $found = Get-ClusterQuorum @which
            $witness = $found.QuorumResource
            $kind = "$($witness.ResourceType.Name)"
            $place = @{ 'File Share Witness' = 'SharePath'; 'Cloud Witness' = 'AccountName' }[$kind]
            [pscustomobject]@{
                QuorumType = "$($found.QuorumType)"
                QuorumResource = $kind
                WitnessState = "$($witness.State)"
                WitnessOwner = $witness.OwnerNode.Name
                WitnessLocation = if ($place) { "$(Get-Parameter $witness $place)" } else { "$($witness.Name)" }
            }
        })

        $resources = Get-List Get-ClusterResource $asked { Get-ClusterResource @which }
        $byGroup = @{}
        foreach ($resource in $resources) { $byGroup["$($resource.OwnerGroup.Name)"] += @($resource) }
        $groups = @(Get-Answer Get-ClusterGroup $asked {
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

        $vmType = Get-Answer Get-ClusterResourceType $asked { Get-ClusterResourceType @which -Name 'Virtual Machine' }
        $excluded = Get-Parameter $vmType MigrationExcludeNetworks
        $fields = 'Name', 'Address', 'AddressMask', $state, (ConvertTo-Word Role { [int] $_.Role }),
            (ConvertTo-Word LiveMigration { if ($null -ne $excluded) { "$excluded".Split(';') -notcontains "$($_.Id)" } })
        $networks = Get-List Get-ClusterNetwork $asked { Get-ClusterNetwork @which | Select-Object -Property $fields }

        $owner = ConvertTo-Word OwnerNode { $_.OwnerNode.Name }
        if ($null -ne $resources) {
            $disks = @(foreach ($disk in @($resources | Where-Object { $_.ResourceType.Name -eq 'Physical Disk' })) {
                # Only WMI knows the partition of a disk that is no CSV. It gives sizes in MiB.
                $partition = Get-Answer Get-CimAssociatedInstance $disk.Name {
                    Get-CimInstance @session -Namespace root/MSCluster -ClassName MSCluster_Resource -Filter "Type = 'Physical Disk'" |
                        Where-Object { $_.Name -eq $disk.Name } |
                        Get-CimAssociatedInstance -ResultClassName MSCluster_DiskPartition | Select-Object -First 1
                }
                [pscustomobject]@{
                    Name = $disk.Name
                    State = "$($disk.State)"
                    OwnerNode = $disk.OwnerNode.Name
                    OwnerGroup = $disk.OwnerGroup.Name
                    Path = $partition.Path
                    Volume = $partition.VolumeGuid
                    Size = if ($partition.TotalSize) { [long] $partition.TotalSize * 1MB } else { $null }
                    Free = if ($partition.TotalSize) { [long] $partition.FreeSpace * 1MB } else { $null }
                }
            })
        }
        $fields = 'Name', $state, $owner, (ConvertTo-Word Path { @($_.SharedVolumeInfo)[0].FriendlyVolumeName }),
            (ConvertTo-Word Volume { @($_.SharedVolumeInfo)[0].Partition.Name }),
            (ConvertTo-Word Size { @($_.SharedVolumeInfo)[0].Partition.Size }),
            (ConvertTo-Word Free { @($_.SharedVolumeInfo)[0].Partition.FreeSpace })
        $volumes = Get-List Get-ClusterSharedVolume $asked { Get-ClusterSharedVolume @which | Select-Object -Property $fields }

        # Sites, Storage Replica and Storage Spaces Direct exist from Windows Server 2016 on.
        if (Test-Command Get-ClusterFaultDomain) {
            $fields = 'Name', 'ParentName', (ConvertTo-Word Type { "$($_.Type)" })
            $domains = @(Get-Answer Get-ClusterFaultDomain $asked { Get-ClusterFaultDomain @session | Select-Object -Property $fields })
        }
        if (Test-Command Get-SRGroup) {
            $fields = 'Name', 'IsPrimary', 'IsSuspended', 'LogVolume',
                (ConvertTo-Word DataVolumes { @($_.Replicas | ForEach-Object { $_.DataVolume }) -join '|' }),
                (ConvertTo-Word ReplicationMode { "$($_.ReplicationMode)" }),
                (ConvertTo-Word ReplicationStatus { "$($_.ReplicationStatus)" })
            $replication = Get-List Get-SRGroup $asked { Get-SRGroup @session | Select-Object -Property $fields }
        }
        if ($clusters -and $clusters[0].S2DEnabled) {
            $fields = 'FriendlyName', 'Size', 'NumberOfDataCopies', (ConvertTo-Word HealthStatus { "$($_.HealthStatus)" })
            $virtualDisks = Get-List Get-VirtualDisk $asked { Get-VirtualDisk @session | Select-Object -Property $fields }
            $drives = Get-List Get-PhysicalDisk $asked {
                # Drives that serve as the cache hold no data.
                $pooled = @(Get-StoragePool @session -IsPrimordial $false | Get-PhysicalDisk @session |
                    Where-Object { "$($_.Usage)" -ne 'Journal' } | ForEach-Object { $_.UniqueId })
                foreach ($node in @(Get-StorageNode @session | Sort-Object -Property Name -Unique)) {
                    Get-PhysicalDisk @session -StorageNode $node -PhysicallyConnected |
                        Where-Object { $pooled -contains $_.UniqueId } |
                        ForEach-Object { [pscustomobject]@{ ComputerName = $node.Name; Size = $_.Size } }
                }
            }
        }
    }
    if (-not $ComputerName) {
        $ComputerName = if ($nodes) { $nodes | ForEach-Object { $_.Name } } else { $env:COMPUTERNAME }
    }

    $hosts = @(foreach ($computer in $ComputerName) {
        $hyperv = Get-Answer Get-VMHost $computer { Get-VMHost -ComputerName $computer }
        if (-not $hyperv) { [pscustomobject]@{ Name = $computer }; continue }
        # These need WinRM. Without it, the host keeps what Hyper-V reports.
        $processors = $system = $hardware = $null
        try {
            $processors = @(Get-CimInstance -ClassName Win32_Processor -ComputerName $computer)
            $system = Get-CimInstance -ClassName Win32_OperatingSystem -ComputerName $computer
            $hardware = Get-CimInstance -ClassName Win32_ComputerSystem -ComputerName $computer
        } catch { Add-Unread Get-CimInstance $computer $_ }
        $cpu = $processors | Select-Object -First 1
        $lun = Get-Answer Get-Disk $computer {
            # A cluster node also lists the disks that only other nodes see, but without a number.
            Get-Disk -CimSession $computer -ErrorAction Stop |
                Where-Object { $_.IsClustered -and $null -ne $_.Number -and "$($_.BusType)" -ne 'Spaces' } | Select-Object -First 1
        }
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
            DiskVendor = "$($lun.Manufacturer)".Trim()
            DiskModel = "$($lun.Model)".Trim()
            DiskBus = "$($lun.BusType)"
            MaximumVirtualMachineMigrations = $hyperv.MaximumVirtualMachineMigrations
            VirtualMachineMigrationPerformanceOption = "$($hyperv.VirtualMachineMigrationPerformanceOption)"
            Switches = Get-List Get-VMSwitch $computer { Get-VMSwitch -ComputerName $computer | ForEach-Object { $_.Name } }
        }
    })
    $answering = @($hosts | Where-Object { $_.MemoryCapacity } | ForEach-Object { $_.Name })

    $adapters = @(); $teams = @(); $priorities = @()
    foreach ($computer in $answering) {
        # These need WinRM too. A cmdlet that finds nothing for an adapter reports an error, which is no fault.
        $on = @{ CimSession = $computer; ErrorAction = 'SilentlyContinue' }
        try {
            $all = @(Get-NetAdapter -CimSession $computer -ErrorAction Stop)
            $physical = @(Get-NetAdapter -CimSession $computer -Physical -ErrorAction Stop | ForEach-Object { $_.Name })
            $virtual = @(Get-VMNetworkAdapter -ManagementOS -ComputerName $computer)
            $own = @(foreach ($adapter in $all) {
                $alias = $adapter.Name
                # A virtual adapter that was renamed, as Network ATC does, is only found by its device id.
                $vnic = $virtual | Where-Object {
                    ($_.DeviceId -and $_.DeviceId -eq $adapter.DeviceID) -or "vEthernet ($($_.Name))" -eq $alias
                } | Select-Object -First 1
                $jumbo = Get-NetAdapterAdvancedProperty @on -Name $alias -RegistryKeyword '*JumboPacket'
                $routes = Get-NetRoute @on -InterfaceAlias $alias | Where-Object { '0.0.0.0', '::' -notcontains $_.NextHop }
                $canMap = $vnic -and (Test-Command Get-VMNetworkAdapterTeamMapping)
                [pscustomobject]@{
                    ComputerName = $computer
                    Name = $alias
                    IsVirtual = [bool] $vnic
                    IsPhysical = $physical -contains $alias
                    Status = "$($adapter.Status)"
                    Mbit = [math]::Floor($adapter.Speed / 1000000)
                    VlanId = if ($vnic) { Get-VlanId (Get-VMNetworkAdapterVlan -VMNetworkAdapter $vnic) } else { [int] $adapter.VlanID }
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
        } catch { Add-Unread Get-NetAdapter $computer $_ }
    }

    $vms = @(foreach ($computer in $answering) {
        Get-Answer Get-VM $computer {
            foreach ($vm in @(Get-VM -ComputerName $computer)) {
                # If one disk cannot be opened, the list is $null, and the size of all is unknown.
                $files = Get-List Get-VHD $vm.Name { Get-VHD -ComputerName $computer -VMId $vm.VMId }
                $memory = Get-Answer Get-VMMemory $vm.Name { Get-VMMemory -VM $vm }
                $processor = Get-Answer Get-VMProcessor $vm.Name { Get-VMProcessor -VM $vm }
                $vlans = @(Get-Answer Get-VMNetworkAdapterVlan $vm.Name {
                    Get-VMNetworkAdapterVlan -VM $vm | ForEach-Object { Get-VlanId $_ }
                })
                $replica = if ("$($vm.ReplicationMode)" -eq 'Primary') {
                    Get-Answer Get-VMReplication $vm.Name { Get-VMReplication -VM $vm | Select-Object -First 1 }
                }
                $paths = @($vm.HardDrives | ForEach-Object { $_.Path }) + $vm.ConfigurationLocation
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
                    DiskSize = if ($files) { ($files | Measure-Object -Property Size -Sum).Sum } else { $null }
                    Paths = @($paths | Where-Object { $_ }) -join '|'
                    HasRawDisk = [bool] @($vm.HardDrives | Where-Object { $null -ne $_.DiskNumber })
                    ReplicationMode = "$($vm.ReplicationMode)"
                    ReplicationHealth = "$($vm.ReplicationHealth)"
                    ReplicaServer = $replica.ReplicaServerName
                    ReplicaFrequencySec = $replica.ReplicationFrequencySec
                    ReplicaRecoveryHistory = $replica.RecoveryHistory
                    ReplicaAuthentication = "$($replica.AuthenticationType)"
                    VlanId = $vlans[0]
                    VlanIds = $vlans -join ', '
                    IPAddresses = @($vm.NetworkAdapters | ForEach-Object { $_.IPAddresses }) -join ', '
                }
            }
        }
    })

    [ordered]@{
        Format = 'geocluster/inventory/3'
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
        Drives = $drives
        Hosts = $hosts
        Adapters = $adapters
        Teams = $teams
        Priorities = $priorities
        VMs = $vms
    }
}

$ErrorActionPreference = 'Stop'
$inventory = Get-Inventory $Cluster $ComputerName

# The replica server that most VMs name is a single host, or the Hyper-V Replica Broker of a cluster.
$standby = $inventory.VMs | Where-Object { $_.ReplicaServer } | Group-Object -Property ReplicaServer |
    Sort-Object -Property Count -Descending | Select-Object -First 1
if ($standby) {
    $isCluster = try { [bool] (Get-ClusterNode -Cluster $standby.Name) } catch { $false }
    $inventory.Standby = if ($isCluster) { Get-Inventory $standby.Name } else { Get-Inventory '' $standby.Name -IsStandalone }
    $inventory.Standby.ReplicaServer = $standby.Name
}
$inventory.Unread = @($unread)
$inventory | ConvertTo-Json -Depth 6 | Out-File -LiteralPath $Path -Encoding utf8
Write-Output "$Path`: $($inventory.Hosts.Count) hosts, $($inventory.VMs.Count) VMs"
