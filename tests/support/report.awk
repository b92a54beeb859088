# Prints the report of bin/verify from the result files STEP.tsv, and exits with 1 after a failure.
# The records are described in ResultRecorder, Results and Timing. bin/verify adds "pending STEP"
# and "step STEP RESULT SECONDS".

FNR == 1 {
    step = FILENAME
    sub(/.*\//, "", step)
    sub(/\.tsv$/, "", step)
    retry = sub(/-retry$/, "", step)
}

$1 == "step" {
    steps = steps sprintf("  %-12s %-7s %5d s\n", $2, $3 == "passed" ? "done" : "FAILED", $4)
    if ($3 != "passed") bad = 1
    delete pending[$2]
    if ($2 == "tests" || $2 == "simulator") expected[$2]
}

$1 == "pending" { pending[$2] }
$1 == "planned" { planned[step, $2] }
$1 == "omitted" { omitted[step, $2] }

$1 == "class" {
    ended[step, $2, retry]
    duration[$2] += $3
    for (field = 3; field <= 8; field++) {
        cost[$2, field] += $field
        cost["all classes", field] += $field
    }
}

$1 == "timing" {
    printf "%s\t%d ms\taim %d ms\n", $2, $3, $4 > (logs "/timings.txt")
    if ($3 > $4) missed = missed sprintf("  %s: %d ms, aim %d ms\n", $2, $3, $4)
}

$1 ~ /^(passed|failed|timeout|skipped)$/ {
    run = step SUBSEP $2 SUBSEP retry
    count[run, $1]++
    runs[run]
    ran[step == "simulator" ? step : "tests"]
    # Later failures of a class often follow from its first, and would push it out of a log's tail.
    if ($1 == "passed") next
    if (run in details) further[run]++
    else details[run] = sprintf("  %s: %s, %s: %s\n", $1, $2, $3, $4)
}

function section(title, text) {
    if (text != "") printf "\n%s\n%s", title, text
}

function costs(class) {
    return sprintf("  %7d %6d %7d %7d %8d %8d  %s\n", cost[class, 3] / 1000, cost[class, 4] / 1000,
        cost[class, 5] / 1000, cost[class, 6], cost[class, 7], cost[class, 8], class)
}

END {
    for (run in further) details[run] = details[run] sprintf("    and %d more in this class\n", further[run])
    for (run in runs) {
        split(run, key, SUBSEP)
        # The retry of a class replaces its first run.
        if (!key[3] && (key[1], key[2], 1) in runs && (key[1], key[2], 1) in ended) {
            flaky = flaky details[run]
            continue
        }
        passed += count[run, "passed"]
        failed += count[run, "failed"] + count[run, "timeout"]
        skipped += count[run, "skipped"]
        if (run in details) {
            problems = problems details[run]
            broken[key[1], key[2]]
        }
    }
    for (step in expected) if (!(step in ran)) problems = problems "  the step " step " ran no test\n"
    for (step in pending) problems = problems "  the step " step " did not run to its end\n"
    for (class in planned) {
        split(class, key, SUBSEP)
        outcome = class in broken ? "failed" : (class, 0) in ended ? "passed" : class in omitted ? "omitted" : "not run"
        print outcome, key[1], key[2] > (logs "/classes.txt")
        sub(/.*\./, "", key[2])
        names[outcome] = names[outcome] (classes[outcome]++ % 5 ? " " : "\n  ") key[2]
    }

    for (rank = 1; rank <= 20; rank++) {
        longest = ""
        for (class in duration) if (longest == "" || duration[class] > duration[longest]) longest = class
        if (longest == "") break
        slowest = slowest costs(longest)
        delete duration[longest]
    }
    if (slowest != "") slowest = "  seconds    CPU waiting servers commands packages\n" slowest costs("all classes")
    section("Slowest test classes:", slowest)
    if (classes["omitted"]) print "\nLeft out for lack of time (bin/verify --release runs them):" names["omitted"]
    if (classes["not run"]) print "\nDid not run:" names["not run"]
    section("Benchmark figures over their aim (not failures):", missed)
    section("FLAKY: timed out and were run again:", flaky)
    section("Failed or skipped:", problems)
    section("Steps, with their logs in " logs ":", steps)
    printf "\nTotal time: %d s\n", seconds
    printf "Commit: %s\n", sources
    printf "Of the classes, %d passed, %d failed and %d did not run; classes.txt names them.\n",
        classes["passed"], classes["failed"], classes["not run"] + classes["omitted"]
    printf "Tests: %d passed, %d failed, %d skipped\n", passed, failed, skipped

    if (problems != "" || classes["not run"]) bad = 1
    print bad ? "FAILED" : "PASSED"
    exit bad
}
