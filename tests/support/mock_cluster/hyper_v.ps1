# The cmdlets of Windows and Hyper-V. Every server is set up alike, so those without -ComputerName act on all.

function Get-Credential { [CmdletBinding()] param() 'administrator' }
function Add-Computer { [CmdletBinding()] param([string] $DomainName, $Credential) absent $Lab.Domain; $Lab.Domain = $DomainName }
function Get-WmiObject { [CmdletBinding()] param([ValidateSet('Win32_ComputerSystem')] [string] $Class) @{ PartOfDomain = [bool] $Lab.Domain } }
function Restart-Computer { [CmdletBinding()] param() }
function Install-WindowsFeature {
    [CmdletBinding()]
    param([ValidateSet('Failover-Clustering', 'Hyper-V', 'Storage-Replica', 'FS-FileServer', 'Multipath-IO', 'Data-Center-Bridging', 'FS-SMBBW')] [string[]] $Name, [switch] $IncludeManagementTools, [string] $ComputerName)
    if ($ComputerName) { (server $ComputerName).Features += $Name; return }
    $Lab.Features += $Name
}
function Add-WindowsFeature { [CmdletBinding()] param([string[]] $Name)
    if (-not (Get-Module -All ServerManager)) { throw 'The module ServerManager is not loaded.' }
    Install-WindowsFeature $Name
}
function New-Item { [CmdletBinding()] param([string] $Path, [string] $ItemType, [switch] $Force) $Lab.Folders += @($Path) }
function Get-CimInstance { [CmdletBinding()] param([string] $ClassName, [string] $ComputerName, [string] $Filter, [string] $Namespace)
    if ($ClassName -eq 'MSFT_StoragePool') { return @{ CimInstanceProperties = @{ Version = @{ Value = 29 } } } }
    if ($ClassName -eq 'MSCluster_Resource') { return }
    if ($Lab['IsWinRmClosed']) { throw 'WinRM cannot complete the operation.' }
    $server = server $ComputerName
    switch ($ClassName) {
        Win32_Processor { 1..$server.Sockets | ForEach-Object { [pscustomobject] @{ Name = 'Intel Xeon'; NumberOfCores = $server.Cores } } }
        Win32_OperatingSystem { [pscustomobject] @{ Caption = $server.Caption } }
        Win32_ComputerSystem { [pscustomobject] @{ Manufacturer = 'Mock'; Model = 'Server' } }
        default { throw "There is no class $ClassName." }
    }
}
function Get-CimAssociatedInstance { [CmdletBinding()] param([Parameter(ValueFromPipeline)] $InputObject, [string] $ResultClassName) }

function Get-VMHost { [CmdletBinding()] param([string] $ComputerName) [pscustomobject] (server $ComputerName).VMHost }
function Set-VMHost {
    [CmdletBinding()]
    param([string[]] $ComputerName, [uint32] $MaximumVirtualMachineMigrations, [ValidateSet('TCPIP', 'Compression', 'SMB')] [string] $VirtualMachineMigrationPerformanceOption)
    foreach ($name in $ComputerName) {
        foreach ($key in $PSBoundParameters.Keys -ne 'ComputerName') { (server $name).VMHost[$key] = $PSBoundParameters[$key] }
    }
}
function Set-SmbBandwidthLimit {
    [CmdletBinding()] param([string] $CimSession, [ValidateSet('LiveMigration')] [string] $Category, [uint64] $BytesPerSecond)
    if ((server $CimSession)['Features'] -notcontains 'FS-SMBBW') { throw "FS-SMBBW is not installed on $CimSession." }
    $Events.Add("limited: $CimSession to $BytesPerSecond")
}

function diskAt([string] $Computer, [string] $Path) {
    # A CSV is visible on every node, and any other disk on its owner only.
    if (-not $Cluster -and $Path.StartsWith('V:\')) { return 'V:' }
    foreach ($disk in ($Volumes + $Resources).Where({ $_.Lun -and $_.State -eq 'Online' })) {
        $root = $disk.OwnerGroup ? "\\?\Volume{$($disk.Lun.Number)}" : $disk.SharedVolumeInfo[0].FriendlyVolumeName
        if ("$Path\".StartsWith("$root\") -and (-not $disk.OwnerGroup -or $disk.OwnerNode.Name -eq $Computer)) { return $disk }
    }
    throw "$Computer cannot reach $Path."
}
function vmOn([string] $Computer, [string] $Name) { find @(Get-VM $Computer) $Name "On $Computer, the VM" }
function stopped($Vm) { if ($Vm.State -ne 'Off') { throw "$($Vm.Name) is running." }; $Vm }

function New-VM {
    [CmdletBinding()]
    param([string] $ComputerName, [string] $Name, [string] $Path, [switch] $NoVHD, [string] $SwitchName, [ValidateRange(1, 2)] [int] $Generation = 1)
    if ($PSBoundParameters.ContainsKey('Generation') -and (server $ComputerName).Caption -match '2008|2012 D') { throw 'This version has no parameter Generation.' }
    feature Hyper-V
    absent $Vms.Where({ $_.Name -eq $Name }) # Hyper-V would make a second VM of this name.
    if ($SwitchName) { $null = find @(Get-VMSwitch $ComputerName) $SwitchName 'The switch' }
    $script:Vms += [pscustomobject] @{
        Name = $Name; VMId = "$([guid]::NewGuid())"; ComputerName = $ComputerName; Disk = diskAt $ComputerName $Path
        Switch = $SwitchName; State = 'Off'; IsClustered = $false; Generation = $Generation; ProcessorCount = 1; Files = @()
        DynamicMemoryEnabled = $false; MemoryStartup = 1GB; MemoryMinimum = 512MB; MemoryMaximum = 1TB; Buffer = 20
        CompatibilityForMigrationEnabled = $false; Nics = @(@{ Name = 'Network Adapter'; AccessVlanId = 0; DynamicMacAddressEnabled = $true }); Protector = [byte[]] (0, 0, 0, 4)
    }
}
function New-MockSwitch([string[]] $Computers, [string] $Name) { feature Hyper-V; foreach ($one in $Computers) { (server $one).Switches += $Name } }
function New-MockVm([string] $Computer, [string] $Name, [string] $Lun) {
    New-VM $Computer $Name "\\?\Volume{$((find $Luns $Lun 'The LUN').Number)}" -SwitchName (server $Computer).Switches[0]
}
function Get-VM { [CmdletBinding()] param([string] $ComputerName, [string] $Name) find $Vms.Where({ $_.ComputerName -eq $ComputerName }) ($Name ? $Name : $null) 'The VM' }
function Get-VMHardDiskDrive { [CmdletBinding()] param([string] $ComputerName, [string] $VMName) (vmOn $ComputerName $VMName).Files }
function Get-VMKeyProtector { [CmdletBinding()] param([string] $ComputerName, [string] $VMName) , (vmOn $ComputerName $VMName).Protector }
function Set-VMKeyProtector { [CmdletBinding()] param([string] $ComputerName, [string] $VMName, [Parameter(Mandatory)] [switch] $NewLocalKeyProtector)
    $vm = stopped (vmOn $ComputerName $VMName)
    absent ($vm.Protector.Length -gt 4)
    $vm.Protector = [byte[]] (1..64)
}
function Set-VMSecurity { [CmdletBinding()] param([string] $ComputerName, [string] $VMName, [bool] $EncryptStateAndVmMigrationTraffic)
    if ((stopped (vmOn $ComputerName $VMName)).Protector.Length -le 4) { throw "$VMName has no key protector." }
}
function Enable-VMTPM { [CmdletBinding()] param([string] $ComputerName, [string] $VMName)
    if ((stopped (vmOn $ComputerName $VMName)).Protector.Length -le 4) { throw "$VMName has no key protector." }
}
function Set-VM {
    [CmdletBinding()]
    param([string] $ComputerName, [string] $Name, [ValidateSet('None', 'Pause')] [string] $AutomaticCriticalErrorAction, [ValidateRange(1, 1440)] [int] $AutomaticCriticalErrorActionTimeout)
    $null = vmOn $ComputerName $Name
}
function New-VHD { [CmdletBinding()] param([string] $ComputerName, [string] $Path, [uint64] $SizeBytes, [switch] $Dynamic)
    $null = diskAt $ComputerName $Path
    absent $Lab.Files[$Path]
    $Lab.Files[$Path] = [pscustomobject] @{ Size = $SizeBytes }
}
function Add-VMHardDiskDrive { [CmdletBinding()] param([string] $ComputerName, [string] $VMName, [string] $Path)
    (vmOn $ComputerName $VMName).Files += $Lab.Files[$Path] ?? $(throw "$Path does not exist.")
}
function Get-VHD { [CmdletBinding()] param([string] $ComputerName, [guid] $VMId, [string] $Path)
    $Path ? (answer $PSCmdlet $Lab.Files[$Path]) : $Vms.Where({ $_.VMId -eq $VMId })[0].Files
}
function Get-VMMemory { [CmdletBinding()] param($VM) $VM }
function Get-VMProcessor { [CmdletBinding()] param($VM) $VM }
function Set-VMFirmware {
    [CmdletBinding()]
    param([string] $ComputerName, [string] $VMName, [ValidateSet('On', 'Off')] [string] $EnableSecureBoot, [ValidateSet('MicrosoftUEFICertificateAuthority')] [string] $SecureBootTemplate)
    since 2016 $PSBoundParameters SecureBootTemplate
    if ((stopped (vmOn $ComputerName $VMName)).Generation -ne 2) { throw 'Generation 1 has no firmware settings.' }
    $Events.Add("secure boot: $VMName $EnableSecureBoot$SecureBootTemplate")
}
function Set-VMProcessor {
    [CmdletBinding()]
    param(
        [string] $ComputerName, [string] $VMName, [long] $Count, [bool] $CompatibilityForMigrationEnabled,
        [ValidateSet('MinimumFeatureSet', 'CommonClusterFeatureSet')] [string] $CompatibilityForMigrationMode
    )
    since 2025 $PSBoundParameters CompatibilityForMigrationMode
    $vm = stopped (vmOn $ComputerName $VMName)
    # The limits of generation 1, here and for memory, are those of S55.
    if ($vm.Generation -eq 1 -and $Count -gt 64) { throw 'Generation 1 has at most 64 virtual processors.' }
    if ($Count) { $vm.ProcessorCount = $Count }
    $vm.CompatibilityForMigrationEnabled = $CompatibilityForMigrationEnabled
}
function Set-VMMemory {
    [CmdletBinding()]
    param(
        [string] $ComputerName, [string] $VMName, [bool] $DynamicMemoryEnabled, [long] $StartupBytes, [long] $MinimumBytes,
        [long] $MaximumBytes, [ValidateRange(5, 2000)] [int] $Buffer, [ValidateRange(0, 100)] [int] $Priority
    )
    $vm = stopped (vmOn $ComputerName $VMName)
    if ($vm.Generation -eq 1 -and [Math]::Max($StartupBytes, $MaximumBytes) -gt 1TB) { throw 'Generation 1 has at most 1 TB.' }
    if ($StartupBytes % 2MB) { throw 'Memory is a multiple of 2 MB.' }
    $vm.DynamicMemoryEnabled = $DynamicMemoryEnabled; $vm.MemoryStartup = $StartupBytes
    if ($DynamicMemoryEnabled) {
        if ($MinimumBytes -gt $StartupBytes -or $StartupBytes -gt $MaximumBytes) { throw 'The startup memory is out of range.' }
        $vm.MemoryMinimum = $MinimumBytes; $vm.MemoryMaximum = $MaximumBytes; $vm.Buffer = $Buffer
    }
}
