# Acts as the administrator at the prompts of a runbook script: types the commands that it only displays, and answers
# its questions from the state of the mocks. Writes what each act left behind as JSON.
param([string] $Folder)
$ErrorActionPreference = 'Stop'
Import-Module FailoverClusters -DisableNameChecking

function Assert-Mocked([string] $Text) {
    # A real command, such as Restart-Computer, must never be reached.
    $problems = $null
    $tree = [Management.Automation.Language.Parser]::ParseInput($Text, [ref] $null, [ref] $problems)
    if ($problems) { throw "$problems" }
    $known = @((Get-Module FailoverClusters).ExportedFunctions.Keys) + @(
        'ForEach-Object', 'Where-Object', 'Select-Object', 'New-Object', 'Format-Table', 'Format-List', 'Out-Host', 'Out-Null',
        'Read-Host', 'Write-Host', 'Import-Module', 'Set-StrictMode', 'Invoke-Step', 'Read-Answer', 'Select-Branch',
        'Get-Variable', 'Wait-State', 'Start-Sleep', 'Sort-Object', 'Import-Csv', 'Write-Warning'
    )
    foreach ($command in $tree.FindAll({ $args[0] -is [Management.Automation.Language.CommandAst] }, $true)) {
        $word = $command.GetCommandName()
        if ($word -and $known -notcontains $word) { throw "There is no mock of $word." }
    }
}

function Invoke-ByHand([string] $Text) {
    $Text = $Text -replace '(?m)^# Where: ([^'']+)\.$', 'Connect-MockArray ''$1'''
    foreach ($blank in $act.Fill.Keys) { $Text = $Text.Replace($blank, $act.Fill[$blank]) }
    Assert-Mocked $Text
    $mock = Get-MockState
    foreach ($subnet in $mock.Lab.Subnets) { $Text = $Text.Replace("<SUBNET of $($subnet.Name)>", $subnet.Address) }
    $texts = $Text -notmatch '<LUN>' ? $Text : $mock.Luns.ForEach({
        $Text.Replace('<NUMBER>', "$($_.Number)").Replace('<DISK>', "Cluster Disk $($_.Number)").Replace('<LUN>', $_.Name)
    })
    foreach ($typed in $texts) { $null = & ([scriptblock]::Create($typed)) }
}

function Invoke-Checklist([string] $Title, [string[]] $Told) {
    # The steps that have no command, done as their text says.
    if ($Title -like 'Install*enable the groups') { Enable-MockEnabler }
    if ($Title -like 'Install the SQL Server instance*') { Install-MockSqlServer ($Told -join "`n") }
    if ($Title -like 'Restore the inter-site links*') { Restore-MockLinks }
    if ($Title -like 'Restore the*links first*') { if ((Get-MockState).LostSite) { Start-MockSite } }
    if ($Title -like 'Mirror the volumes*') { Start-MockMirror }
    if ($Title -eq 'Drain the server') { Move-MockRoles $NodeName }
    if ($Title -eq 'Maintain the server' -or $Title -like 'Restore the*links*') { Write-MockVoters }
    switch -Regex ($Told) {
        'Shut down the clustered VMs in Failover' { (Get-MockState).Roles.ForEach({ Stop-ClusterGroup $_.Name }) }
        'as a Physical Disk resource of the same name' {
            foreach ($lun in (Get-MockState).Luns) {
                Add-ClusterResource $lun.Name 'Physical Disk' 'Available Storage' | Set-ClusterParameter DiskSignature $lun.Name
            }
        }
        '^\[ \] (.+), on (.+?): (?:\w+ an SRDF (failover|update|failback)|(resume) SRDF|force the (promotion))' {
            Invoke-MockPairAction ($Matches[1] -split ', ') $Matches[2] "$($Matches[3])$($Matches[4])$($Matches[5])"
        }
        'give each volume a drive letter' { foreach ($lun in (Get-MockState).Luns) { $lun.HasLetter = $true } }
        'Resynchronise the pairs' { Resume-MockMirror }
        '^\[ \] (.+): in Hyper-V Manager, create the external virtual switch (\S+)' { New-MockSwitch ($Matches[1] -split ', ') $Matches[2] }
        'First create or import these VMs in Hyper-V Manager.*?: (.+)' {
            $node = $Title -replace '^Create the VMs on (\S+).*', '$1'
            foreach ($vm in [regex]::Matches($Matches[1], '(\S+) \((.+?)\)')) { New-MockVm $node $vm.Groups[1].Value $vm.Groups[2].Value }
        }
    }
}

function Test-Result([string] $Expected) {
    # Copying ends only while the administrator waits for a state.
    $mock = Get-MockState
    $pairs = $mock.Luns.Where({ $_.Away })
    $roles = $mock.Roles
    switch -Regex ($Expected) {
        'R1 Updated' { Wait-MockCopy; if ($pairs.Where({ $_.State -ne 'R1 Updated' })) { return $false } }
        'Synchronized|ContinuouslyReplicating|is continuous|is Healthy|in the state' {
            Wait-MockCopy; if ($pairs.Where({ $_.State -ne 'Synchronized' })) { return $false }
        }
        'Every (VM|role) is Online' { if ($roles.Where({ $_.State -ne 'Online' })) { return $false } }
        'No VM or other role is running' { if ($roles.Where({ $_.State -eq 'Online' })) { return $false } }
        'The witness is Online' { if (($Commands, $Looks).ForEach({ "$_" }) -match 'QuorumResource.*State' -and (Get-ClusterQuorum).QuorumResource.State -ne 'Online') { return $false } }
        'Every server is Up' { if ($mock.Nodes.Where({ $_.State -ne 'Up' })) { return $false } }
    }
    $true
}

function Write-Host { }
function Out-Host { }
function Start-Sleep([int] $Seconds) {
    # In an act that is stalled, copying makes no progress.
    Set-StrictMode -Off
    if ($act.IsStalled) { (Get-MockState).Events.Add("slept: $Seconds") } else { Wait-MockCopy }
}
function Read-Host([string] $Prompt) {
    # $Title, $Told, $ByHand and $Seen are those of the script's Invoke-Step, which is the caller.
    Set-StrictMode -Off
    $mock = Get-MockState
    $topic = $Prompt -like 'Carry out*' ? $Title : $Prompt -like 'Is this confirmed*' ? $Seen : $Prompt
    $mock.Events.Add("asked: $topic")
    if ($act.At -and $topic -match $act.At) { return $act.Answer }
    if ($Prompt -like 'Carry out*') {
        if ($Told -like 'Skip this step if the arrays already*' -and (Test-MockPreferred)) { return 'n' }
        if ($Told[0] -match 'Where: (.+?)\.') { Connect-MockArray $Matches[1] }
        $consoles = $Told[0] -like '*the console of every server*' ? $mock.Lab.Servers.Name : ''
        $waiting = @($mock.Nodes.Where({ $_.State -eq 'Down' -and $_.Site -ne $mock.LostSite }).ForEach({ $_.Name }))
        if ($Title -eq 'Force quorum on one server') { $consoles = $waiting[-1] }
        if ($Title -eq 'Join the other running servers') { $consoles = $waiting }
        # An act that is resumed does every step twice, as if it had stopped just before the step's end.
        foreach ($console in @($consoles) * ($act.IsResumed ? 2 : 1)) {
            $env:COMPUTERNAME = $console
            if ($ByHand) { Invoke-ByHand ($ByHand -join "`n") }
        }
        if ($act.On) { $env:COMPUTERNAME = $act.On }
        Invoke-Checklist $Title $Told
        if ($act.IsResumed -and $Commands) { $null = & $Commands }
        return 'y'
    }
    $isTrue = switch -Wildcard ($Prompt) {
        'Is this confirmed*' { Test-Result $Seen }
        'Are the copies at the primary*' { $false }
        { $_ -like 'Are * still waiting*' -or $_ -like 'Are the copies at the secondary*' } { [bool] $mock.Roles.Where({ $_.State -ne 'Online' }) }
        'Did the site or its storage fail*' { [bool] $mock.Nodes.Where({ $_.State -eq 'Down' }) }
        'Is the latest recovery point*' { $false }
        'Do these VMs have to return*' { $true }
        default { throw "Unexpected question: $Prompt" }
    }
    $isTrue ? 'y' : 'n'
}

$runbook = Join-Path $Folder runbook.ps1
Assert-Mocked (Get-Content -Raw -LiteralPath $runbook)
$plan = Get-Content -Raw -LiteralPath (Join-Path $Folder acts.json) | ConvertFrom-Json -AsHashtable
$results = foreach ($act in $plan.Acts) {
    (Get-MockState).Events.Clear()
    $failure = $null
    if ($act.On) { $env:COMPUTERNAME = $act.On }
    try {
        $values = @{} + $plan.Parameters
        foreach ($key in $act.With.Keys) { $values[$key] = $act.With[$key] }
        if ($act.Run) { $null = & $runbook -Procedure $act.Run @values -AllowPowerShell7:(-not $act.AsUser) -From ($act.From ?? 1) -WhatIf:([bool] $act.WhatIf) }
        elseif ($act.Fail) { Stop-MockSite $act.Fail ([bool] $act.IsStale) }
        elseif ($act.Repair) { Start-MockSite }
        elseif ($act.Type) { Invoke-ByHand $act.Type }
        else { $null = & $plan.Collector -Path (Join-Path $Folder "$($act.Name).json") -AllowPowerShell7:(-not $act.AsUser) -WarningAction ($act.Warnings ?? 'Stop') }
        Wait-MockPlacement
    } catch { $failure = "$($_.Exception.Message) $($_.ScriptStackTrace)" }
    $mock = Get-MockState
    $vms = @{}
    foreach ($group in $mock.Roles) { $vms[$group.Vm.Name ?? $group.Name] = $group.State, $group.OwnerNode.Name }
    @{ error = $failure; vms = $vms; events = @($mock.Events); pairs = @($mock.Luns.Where({ $_.Away }).ForEach({ $_.State })) }
}
ConvertTo-Json @($results) -Depth 5 | Set-Content -LiteralPath (Join-Path $Folder results.json)
