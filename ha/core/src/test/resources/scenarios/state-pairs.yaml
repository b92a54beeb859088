# Every row of "State pairs, reasons and advice" of the presence redundancy groups, in its order.
# home and backup say how each node stands: a phase, then any of: unable, database, restarted, failed.
# Where a node is not seen: "unseen". "turn" is home or backup; the lease's holder follows from the
# phases unless given. expect: state and reason of both, then the advice.
- { row: "Normal / Normal", home: ACTIVE, backup: STANDBY, turn: home, reason: NORMAL,
    expect: [NORMAL, NORMAL, NORMAL, NORMAL, normal] }
- { row: "Failing Over / Taking Over, On Admin Request", home: LEAVING, backup: STANDBY, turn: backup, reason: ON_ADMIN_REQUEST,
    expect: [FAILING_OVER, ON_ADMIN_REQUEST, TAKING_OVER, ON_ADMIN_REQUEST, manual-failover-under-way] }
- { row: "the same, the backup already taking", home: STANDBY, backup: TAKING, turn: backup, reason: ON_ADMIN_REQUEST,
    expect: [FAILING_OVER, ON_ADMIN_REQUEST, TAKING_OVER, ON_ADMIN_REQUEST, manual-failover-under-way] }
- { row: "Idle / Running in Backup Mode, On Admin Request", home: STANDBY, backup: ACTIVE, turn: backup, reason: ON_ADMIN_REQUEST,
    expect: [IDLE, ON_ADMIN_REQUEST, RUNNING_IN_BACKUP_MODE, ON_ADMIN_REQUEST, idle] }
- { row: "Taking Back / Falling Back, On Admin Request", home: STANDBY, backup: LEAVING, turn: home, reason: ON_ADMIN_REQUEST,
    expect: [TAKING_BACK, ON_ADMIN_REQUEST, FALLING_BACK, ON_ADMIN_REQUEST, fallback-under-way] }
- { row: "the same, home already taking", home: TAKING, backup: STANDBY, turn: home, reason: ON_ADMIN_REQUEST,
    expect: [TAKING_BACK, ON_ADMIN_REQUEST, FALLING_BACK, ON_ADMIN_REQUEST, fallback-under-way] }
- { row: "manager restarted on node 1 while Idle", home: STANDBY restarted, backup: ACTIVE, turn: backup, reason: ON_ADMIN_REQUEST,
    expect: [IDLE, INITIALIZATION, RUNNING_IN_BACKUP_MODE, ON_ADMIN_REQUEST, idle-home-restarted] }
- { row: "both restarted during a manual failover", home: STANDBY restarted, backup: ACTIVE restarted, turn: backup, reason: ON_ADMIN_REQUEST,
    expect: [IDLE, INITIALIZATION, RUNNING_IN_BACKUP_MODE, INITIALIZATION, idle-both-restarted] }
- { row: "manager restarted on node 2 before node 1's heartbeat timed out", home: STANDBY, backup: ACTIVE restarted, turn: backup, reason: ON_ADMIN_REQUEST,
    expect: [IDLE, ON_ADMIN_REQUEST, RUNNING_IN_BACKUP_MODE, INITIALIZATION, idle-backup-restarted] }
- { row: "manager restarted on node 2 while taking over", home: LEAVING, backup: TAKING restarted, turn: backup, reason: ON_ADMIN_REQUEST,
    expect: [FAILING_OVER, ON_ADMIN_REQUEST, TAKING_OVER, INITIALIZATION, failover-backup-restarted] }
- { row: "manager restarted on node 1 while taking back", home: TAKING restarted, backup: LEAVING, turn: home, reason: ON_ADMIN_REQUEST,
    expect: [TAKING_BACK, INITIALIZATION, FALLING_BACK, ON_ADMIN_REQUEST, fallback-home-restarted] }
- { row: "Taking Back / Falling Back, Automatic Fallback", home: TAKING, backup: LEAVING, turn: home, reason: AUTOMATIC_FALLBACK,
    expect: [TAKING_BACK, AUTOMATIC_FALLBACK, FALLING_BACK, AUTOMATIC_FALLBACK, automatic-fallback-under-way] }
- { row: "Failed Over, Initialization / Running in Backup Mode, Critical Service Down", home: STANDBY restarted, backup: ACTIVE, turn: backup, reason: CRITICAL_SERVICE_DOWN,
    expect: [FAILED_OVER, INITIALIZATION, RUNNING_IN_BACKUP_MODE, CRITICAL_SERVICE_DOWN, failed-over] }
- { row: "Failed Over, Critical Service Down / Running in Backup Mode, Critical Service Down", home: STANDBY, backup: ACTIVE, turn: backup, reason: CRITICAL_SERVICE_DOWN,
    expect: [FAILED_OVER, CRITICAL_SERVICE_DOWN, RUNNING_IN_BACKUP_MODE, CRITICAL_SERVICE_DOWN, failed-over] }
- { row: "Failed Over with Critical Services Not Running, Critical Service Down", home: STANDBY unable, backup: ACTIVE, turn: backup, reason: CRITICAL_SERVICE_DOWN,
    expect: [FAILED_OVER_CRITICAL_SERVICES_NOT_RUNNING, CRITICAL_SERVICE_DOWN, RUNNING_IN_BACKUP_MODE, CRITICAL_SERVICE_DOWN, failed-over-service] }
- { row: "Failed Over with Critical Services Not Running, Database Failure", home: STANDBY unable database, backup: ACTIVE, turn: backup, reason: DATABASE_FAILURE,
    expect: [FAILED_OVER_CRITICAL_SERVICES_NOT_RUNNING, DATABASE_FAILURE, RUNNING_IN_BACKUP_MODE, DATABASE_FAILURE, failed-over-database] }
- { row: "Running in Failed Mode, Start of Critical Services Failed", home: FAILED, backup: FAILED, turn: home, reason: START_OF_CRITICAL_SERVICES_FAILED,
    expect: [RUNNING_IN_FAILED_MODE, START_OF_CRITICAL_SERVICES_FAILED, RUNNING_IN_FAILED_MODE, START_OF_CRITICAL_SERVICES_FAILED, failed-start] }
- { row: "Running in Failed Mode, Critical Service Down", home: STANDBY failed, backup: STANDBY failed, turn: backup, reason: CRITICAL_SERVICE_DOWN,
    expect: [RUNNING_IN_FAILED_MODE, CRITICAL_SERVICE_DOWN, RUNNING_IN_FAILED_MODE, CRITICAL_SERVICE_DOWN, failed-service] }
- { row: "down or unreachable / Running in Backup Mode, Peer Down", home: unseen, backup: ACTIVE, turn: backup, reason: PEER_DOWN,
    expect: [UNKNOWN, UNKNOWN, RUNNING_IN_BACKUP_MODE, PEER_DOWN, peer-down] }
- { row: "down / Running in Backup Mode, Peer Reboot", home: unseen, backup: ACTIVE, turn: backup, reason: PEER_REBOOT,
    expect: [UNKNOWN, UNKNOWN, RUNNING_IN_BACKUP_MODE, PEER_REBOOT, peer-reboot] }
- { row: "Failed Over, Initialization / Peer Down During Initialization", home: STANDBY restarted, backup: ACTIVE, turn: backup, reason: PEER_DOWN_DURING_INITIALIZATION,
    expect: [FAILED_OVER, INITIALIZATION, RUNNING_IN_BACKUP_MODE, PEER_DOWN_DURING_INITIALIZATION, failed-over-unseen-at-start] }
- { row: "the same, without services", home: STANDBY unable restarted, backup: ACTIVE, turn: backup, reason: PEER_DOWN_DURING_INITIALIZATION,
    expect: [FAILED_OVER_CRITICAL_SERVICES_NOT_RUNNING, INITIALIZATION, RUNNING_IN_BACKUP_MODE, PEER_DOWN_DURING_INITIALIZATION, failed-over-service] }
- { row: "Running in Failed Mode, Take Over Users Failed", home: FAILED, backup: FAILED, turn: backup, reason: TAKE_OVER_USERS_FAILED,
    expect: [RUNNING_IN_FAILED_MODE, TAKE_OVER_USERS_FAILED, RUNNING_IN_FAILED_MODE, TAKE_OVER_USERS_FAILED, failed-take-over] }
- { row: "Running in Failed Mode, Take Back Users Failed", home: FAILED, backup: FAILED, turn: home, reason: TAKE_BACK_USERS_FAILED,
    expect: [RUNNING_IN_FAILED_MODE, TAKE_BACK_USERS_FAILED, RUNNING_IN_FAILED_MODE, TAKE_BACK_USERS_FAILED, failed-take-back] }
- { row: "Running in Failed Mode, Unknown", home: FAILED, backup: FAILED, turn: home, reason: UNKNOWN,
    expect: [RUNNING_IN_FAILED_MODE, UNKNOWN, RUNNING_IN_FAILED_MODE, UNKNOWN, failed] }
- { row: "Backup Activated / Failover of Affected Services, Auto Recovery, Database Failure", home: STANDBY, backup: LEAVING, turn: home, reason: AUTO_RECOVERY_DATABASE_FAILURE,
    expect: [TAKING_BACK, AUTO_RECOVERY_DATABASE_FAILURE, FALLING_BACK, AUTO_RECOVERY_DATABASE_FAILURE, auto-recovery-database] }
- { row: "Backup Activated / Failover of Affected Services, Auto Recovery, Critical Service Down", home: TAKING, backup: STANDBY, turn: home, reason: AUTO_RECOVERY_CRITICAL_SERVICE_DOWN,
    expect: [TAKING_BACK, AUTO_RECOVERY_CRITICAL_SERVICE_DOWN, FALLING_BACK, AUTO_RECOVERY_CRITICAL_SERVICE_DOWN, auto-recovery-service] }
- { row: "Unknown / Unknown", home: ACTIVE, backup: STANDBY, turn: home, reason: NORMAL, enabled: false,
    expect: [UNKNOWN, UNKNOWN, UNKNOWN, UNKNOWN, not-enabled] }
- { row: "the same, neither seen", home: unseen, backup: unseen, turn: home, reason: NORMAL,
    expect: [UNKNOWN, UNKNOWN, UNKNOWN, UNKNOWN, both-unseen] }
