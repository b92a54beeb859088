# Prints the report of bin/verify from the result files STEP.tsv, and exits with 1 after a failure.
# The records are described in ResultRecorder and Timing; bin/verify adds "step NAME RESULT SECONDS".
# What has to be repeated is written to the file "failures".

FNR == 1 {
    step = FILENAME
    sub(/.*\//, "", step)
    sub(/\.tsv$/, "", step)
    retry = sub(/-retry$/, "", step)
}

$1 == "step" {
    steps = steps sprintf("  %-12s %-7s %5d s\n", $2, $3 == "passed" ? "done" : "FAILED", $4)
    # When a build has failed, nobody knows which tests did not run.
    if ($3 != "passed") repeat["step " (step ~ /^(tests|slow|safety|shard)$/ ? "everything" : step)]
    if (step != "format" && step != "lint") expected[step]
}

$1 == "class" && !retry { duration[$2] += $3 }

$1 == "timing" {
    printf "%s\t%d ms\taim %d ms\n", $2, $3, $4 > (logs "/timings.txt")
    if ($3 > $4) missed = missed sprintf("  %s: %d ms, aim %d ms\n", $2, $3, $4)
}

$1 ~ /^(passed|failed|timeout|skipped)$/ {
    run = step SUBSEP $2 SUBSEP retry
    count[run, $1]++
    runs[run]
    ran[step]
    # Later failures of a class often follow from its first, and would push it out of a log's tail.
    if ($1 == "passed") next
    if (run in details) further[run]++
    else details[run] = sprintf("  %s: %s, %s: %s\n", $1, $2, $3, $4)
}

function section(title, text) {
    if (text != "") printf "\n%s\n%s", title, text
}

END {
    for (run in further) details[run] = details[run] sprintf("    and %d more in this class\n", further[run])
    for (run in runs) {
        split(run, key, SUBSEP)
        # The retry of a class replaces its first run.
        if (!key[3] && (key[1], key[2], 1) in runs) {
            flaky = flaky details[run]
            continue
        }
        passed += count[run, "passed"]
        failed += count[run, "failed"] + count[run, "timeout"]
        skipped += count[run, "skipped"]
        if (run in details) {
            problems = problems details[run]
            repeat["step " (key[2] == "-" ? "everything" : key[1])]
            if (key[1] != "simulator") repeat["class " key[2]]
        }
    }
    for (step in expected) {
        if (!(step in ran) && step != "slow") {
            problems = problems "  the step " step " ran no test\n"
            repeat["step everything"]
        }
    }

    for (rank = 1; rank <= 20; rank++) {
        longest = ""
        for (class in duration) if (longest == "" || duration[class] > duration[longest]) longest = class
        if (longest == "") break
        slowest = slowest sprintf("  %6.1f s  %s\n", duration[longest] / 1000, longest)
        delete duration[longest]
    }
    section("Slowest test classes:", slowest)
    section("Benchmark figures over their aim (not failures):", missed)
    section("FLAKY: timed out and were run again:", flaky)
    section("Failed or skipped:", problems)
    section("Steps, with their logs in " logs ":", steps)
    printf "\nTotal time: %d s\n", seconds
    printf "Tests: %d passed, %d failed, %d skipped\n", passed, failed, skipped

    for (line in repeat) {
        print line > failures
        bad = 1
    }
    if (bad) printf "tier %s\narguments %s\n", tier, arguments > failures
    print bad ? "FAILED" : "PASSED"
    exit bad
}
