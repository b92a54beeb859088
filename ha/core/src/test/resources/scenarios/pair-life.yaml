# The whole life of a health-monitor pair, and the facts that go with it. Each step is a situation
# (written as in state-pairs.yaml, with "synced: false" while the standby's copy lacks something)
# and the two states that the pair shows.
- { step: "paired, first synchronisation in progress", home: ACTIVE, backup: STANDBY, turn: home, reason: NORMAL, synced: false, pair: [PRIMARY_ACTIVE, SECONDARY_ALONE] }
- { step: "synchronised", home: ACTIVE, backup: STANDBY, turn: home, reason: NORMAL, pair: [PRIMARY_ACTIVE, SECONDARY_ACTIVE] }
- { step: "the primary dies; the secondary claims before the ledger assigns it the instance", home: unseen, backup: TAKING, turn: home, reason: NORMAL, pair: [FAILOVER_INVOKED, FAILOVER_INVOKED] }
- { step: "the secondary starts services and loads the database", home: unseen, backup: TAKING, turn: backup, reason: PEER_DOWN, pair: [FAILOVER_INVOKED, FAILOVER_INVOKED] }
- { step: "the secondary is active; the primary is down", home: unseen, backup: ACTIVE, turn: backup, reason: PEER_DOWN, synced: false, pair: [FAILOVER_ACTIVE, FAILOVER_ACTIVE] }
- { step: "the primary starts", home: INITIALIZING restarted, backup: ACTIVE, turn: backup, reason: PEER_DOWN, synced: false, pair: [TERMINATED, FAILOVER_ACTIVE] }
- { step: "the primary is back, not active", home: STANDBY restarted, backup: ACTIVE, turn: backup, reason: PEER_DOWN, synced: false, pair: [TERMINATED, FAILOVER_ACTIVE] }
- { step: "its replica is in sync again", home: STANDBY restarted, backup: ACTIVE, turn: backup, reason: PEER_DOWN, pair: [TERMINATED, FAILOVER_ACTIVE] }
- { step: "failback invoked; the secondary stops", home: STANDBY, backup: LEAVING, turn: home, reason: ON_ADMIN_REQUEST, pair: [FAILBACK_ACTIVE, FAILBACK_ACTIVE] }
- { step: "the primary starts services and database", home: TAKING, backup: STANDBY, turn: home, reason: ON_ADMIN_REQUEST, pair: [FAILBACK_ACTIVE, FAILBACK_ACTIVE] }
- { step: "the primary is active, the secondary's replica is still catching up", home: ACTIVE, backup: STANDBY, turn: home, reason: ON_ADMIN_REQUEST, synced: false, pair: [FAILBACK_COMPLETE, SECONDARY_ALONE] }
- { step: "normal again", home: ACTIVE, backup: STANDBY, turn: home, reason: ON_ADMIN_REQUEST, pair: [PRIMARY_ACTIVE, SECONDARY_ACTIVE] }
- { step: "a switchover: the primary's services stop", home: LEAVING, backup: STANDBY, turn: backup, reason: ON_ADMIN_REQUEST, pair: [FAILOVER_INVOKED, FAILOVER_INVOKED] }
- { step: "a switchover done", home: STANDBY, backup: ACTIVE, turn: backup, reason: ON_ADMIN_REQUEST, pair: [TERMINATED, FAILOVER_ACTIVE] }
- { step: "the secondary stopped manually while active", home: STANDBY, backup: unseen, turn: backup, reason: GRACEFUL_SHUTDOWN, parked: true, pair: [TERMINATED, GRACEFUL_SHUTDOWN] }
- { step: "the primary's services being stopped manually", home: LEAVING, backup: STANDBY, turn: home, reason: GRACEFUL_SHUTDOWN, parked: true, pair: [GRACEFUL_SHUTDOWN, GRACEFUL_SHUTDOWN] }
- { step: "the primary stopped manually: no failover", home: unseen, backup: STANDBY, turn: home, reason: GRACEFUL_SHUTDOWN, parked: true, pair: [GRACEFUL_SHUTDOWN, GRACEFUL_SHUTDOWN] }
- { step: "the secondary stopped manually", home: ACTIVE, backup: STOPPED, turn: home, reason: NORMAL, synced: false, pair: [PRIMARY_ACTIVE, GRACEFUL_SHUTDOWN] }
- { step: "the secondary is down", home: ACTIVE, backup: unseen, turn: home, reason: NORMAL, synced: false, pair: [PRIMARY_ACTIVE, TERMINATED] }
- { step: "automatic failback", home: TAKING, backup: LEAVING, turn: home, reason: AUTOMATIC_FALLBACK, pair: [FAILBACK_ACTIVE, FAILBACK_ACTIVE] }
- { step: "manual failover type: the primary is down, the secondary waits for an operator", home: unseen, backup: STANDBY, turn: home, reason: NORMAL, pair: [TERMINATED, SECONDARY_ACTIVE] }
- { step: "primary and witness are lost: without quorum nothing is in progress", home: unseen, backup: STANDBY, turn: home, reason: NORMAL, majority: false, pair: [TERMINATED, TERMINATED], advice: no-majority }
- { step: "the secondary was to take over, and quorum was lost", home: unseen, backup: STANDBY, turn: backup, reason: PEER_DOWN, majority: false, pair: [TERMINATED, TERMINATED], advice: no-majority }
- { step: "the secondary takes over on proof of the primary's death, before the majority answers", home: unseen, backup: TAKING, turn: home, reason: NORMAL, majority: false, pair: [FAILOVER_INVOKED, FAILOVER_INVOKED], advice: failover-under-way }
- { step: "the active node continues under its lease while quorum is lost", home: ACTIVE, backup: unseen, turn: home, reason: NORMAL, synced: false, majority: false, pair: [PRIMARY_ACTIVE, TERMINATED], advice: standby-unseen }
