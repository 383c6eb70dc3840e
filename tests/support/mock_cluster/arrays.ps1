# The consoles of active-active arrays. Each command acts on the array that the administrator has connected to.

function Connect-MockArray([string] $Name) { $Lab.Console = $Lab.Arrays[($Name -split ' and ')[0]] }
function console { if (-not $Lab.Console -or $Lab.Console -eq $LostSite) { throw 'No array answers.' }; $Lab.Console }
function source($Lun) { $Lun.Source ?? $Lun.Home }
function Start-MockMirror { foreach ($lun in $Luns.Where({ $_.State -eq 'Unpaired' -and $_.Kind -in 'active', 'peer' })) { $lun.State = 'SyncInProg' } }
function Resume-MockMirror { foreach ($lun in $Luns.Where({ $_.State -eq 'Suspended' })) { copyOver $lun Suspended SyncInProg } }
function Test-MockPreferred { -not $Luns.Where({ $_.Kind -in 'peer', 'ontap' -and (source $_) -ne $_.Home }) -and $Luns.Where({ $_.Kind -in 'peer', 'ontap' }) }

function relink($Lun) {
    # NetApp's survivor becomes the source and resynchronises by itself (S180). After a failover, HPE's is Primary-Rev and
    # Stopped until it is recovered (S182); any other group restarts only with auto_recover (S181).
    $hasFailedOver = $Lun.State -eq 'Failed Over' -and $Lun.Writable -ne (source $Lun)
    if ($hasFailedOver) { $Lun.Source = $Lun.Writable; $Lun.IsReversed = $true }
    $Lun.State = $Lun.Kind -eq 'ontap' -or ($Lun.auto_recover -and -not $hasFailedOver) ? 'SyncInProg' : 'Stopped'
}

function showrcopy { $null = console; $Luns.State }
function setrcopygroup {
    foreach ($lun in unit $args[-1]) {
        if ((console) -ne (source $lun)) { throw "$($lun.Unit) is Secondary on this array." }
        if ($args[0] -eq 'pol') { $lun[$args[1]] = $true; continue }
        if (($args[0] -in 'recover', 'restore') -ne [bool] $lun.IsReversed) { throw "The role of $($lun.Unit) does not allow $($args[0])." }
        switch ($args[0]) {
            'recover' { copyOver $lun Stopped SyncInProg }
            { $_ -in 'restore', 'switchover' } {
                expect $lun Synchronized
                $lun.Source = (console) -eq $lun.Home ? $lun.Away : $lun.Home; $lun.IsReversed = $false
            }
            default { throw "setrcopygroup has no action $_." }
        }
    }
}

function security { $Lab.HasCertificate = $true }
function snapmirror {
    # The mediator needs its certificate; a relationship is created and failed over on its destination (S180).
    $action = $args[0] -in 'mediator', 'failover' ? "$($args[0]) $($args[1])" : $args[0]
    if ($action -like '*show') { return }
    if ($action -eq 'mediator add') {
        if (-not $Lab.HasCertificate -and $args -notcontains 'cloud') { throw 'The mediator is not trusted.' }
        $Lab.HasMediator = $true
        return
    }
    foreach ($lun in unit ($args[$args.IndexOf('-destination-path') + 1] -replace '.*/cg/')) {
        if ((console) -eq (source $lun)) { throw "This array is the source of $($lun.Unit)." }
        switch ($action) {
            'create' { $lun.IsPaired = $true }
            'initialize' { if (-not $lun.IsPaired) { throw 'There is no relationship.' }; $lun.State = 'SyncInProg' }
            'failover start' { if (-not $Lab.HasMediator) { throw 'There is no mediator.' }; expect $lun Synchronized; $lun.Source = console }
            default { throw "snapmirror has no action $_." }
        }
    }
}

function set-detach-rule { if ("$args" -notmatch '^winner --cluster .+ --delay .+s$') { throw "set-detach-rule $args" } }
