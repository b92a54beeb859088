%% Periodically reads from the database what the links between the servers may have failed to carry.
-module(understudy_poller).

-export([start/0]).

-define(INTERVAL_MILLIS, 2000).

-spec start() -> true.
start() -> mod_understudy:keep(?MODULE, fun() -> loop([], [], false) end).

loop(Rooms, RosterChanges, WasComplete) ->
    timer:sleep(?INTERVAL_MILLIS),
    understudy_departed:expire(),
    understudy_login:expire(),
    Now = understudy_link:is_complete(),
    case understudy_homes:has_sessions() of
        true ->
            understudy_delivery:poll(),
            %% One more round after the link is back covers its last moments.
            WasDown = not (WasComplete andalso Now),
            WasDown andalso mod_privacy_understudy:forget(),
            loop(understudy_room_messages:poll(Rooms),
                 understudy_roster_sync:poll(RosterChanges, WasDown),
                 Now);
        false ->
            loop(Rooms, RosterChanges, Now)
    end.
