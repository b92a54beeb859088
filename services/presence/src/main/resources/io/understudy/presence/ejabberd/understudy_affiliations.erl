%% Revokes the room affiliations of removed users, so that a later user of the same name inherits
%% none. A running room holds its affiliations in memory, so the server that runs the rooms does it.
-module(understudy_affiliations).

-export([start/0, await_revoked/1]).

-include_lib("kernel/include/logger.hrl").

-import(understudy_sql, [rows/1, text/1, texts/1]).

-define(INTERVAL_MILLIS, 500).
-define(BATCH, "1000").

%% For one removed user. The pause doubles after each attempt.
-define(MAX_ATTEMPTS, 5).

-spec start() -> true.
start() -> mod_understudy:keep(?MODULE, fun() -> loop(#{}) end).

%% Returns when no affiliation of an earlier user of this name is left. A revocation that was given
%% up starts again.
-spec await_revoked(binary()) -> ok.
await_revoked(User) ->
    Pending = ["SELECT 1 FROM understudy_presence_removal WHERE name = ", text(User)],
    case rows(Pending) of
        [] ->
            ok;
        _ ->
            [erlang:send({?MODULE, Node}, {retry, User}, [noconnect]) || Node <- [node() | nodes()]],
            understudy_sql:patiently(fun() ->
                case understudy_sql:once(Pending) of
                    {ok, []} -> {ok, ok};
                    _ -> {again, affiliations_not_revoked}
                end
            end)
    end.

%% `Failures' maps a name to its number of attempts and the time of the next one.
loop(Failures) ->
    timer:sleep(?INTERVAL_MILLIS),
    Current = without_retried(Failures),
    case understudy_rooms:is_active() of
        true ->
            Next = run_round(Current),
            %% The round may have started a room just after the rooms had moved away.
            understudy_rooms:is_active() orelse understudy_rooms:set_active(false),
            loop(Next);
        false ->
            loop(#{})
    end.

without_retried(Failures) ->
    receive {retry, Name} -> without_retried(maps:remove(Name, Failures))
    after 0 -> Failures
    end.

%% A round has its own process. If it loses the database or the rooms, that is no attempt.
run_round(Failures) ->
    Now = erlang:monotonic_time(millisecond),
    Skipped = [Name || {Name, {Attempts, Due}} <- maps:to_list(Failures),
                       Attempts >= ?MAX_ATTEMPTS orelse Due > Now],
    {_, Round} = spawn_monitor(fun() -> exit({finished, revoke_batch(Skipped)}) end),
    receive
        {'DOWN', Round, _, _, {finished, FailedRooms}} -> maps:fold(fun count/3, Failures, FailedRooms);
        {'DOWN', Round, _, _, _} -> Failures
    end.

count(Name, [], Failures) ->
    maps:remove(Name, Failures);
count(Name, Rooms, Failures) ->
    {Before, _} = maps:get(Name, Failures, {0, now}),
    Before + 1 == ?MAX_ATTEMPTS andalso
        ?LOG_ERROR("The affiliations of the removed user ~ts cannot be revoked in these rooms: ~ts. A new "
                   "user of that name cannot log in until they are repaired or deleted in the table muc_room",
                   [Name, lists:join(", ", Rooms)]),
    Failures#{Name => {Before + 1, erlang:monotonic_time(millisecond) + (?INTERVAL_MILLIS bsl Before)}}.

%% Returns, for each name of the batch, the rooms that have failed. Only such a name keeps its rows.
revoke_batch(Skipped) ->
    case understudy_sql:once(["SELECT id, name FROM understudy_presence_removal WHERE name <> ALL (",
                              texts(Skipped), ") ORDER BY id LIMIT " ?BATCH]) of
        {ok, [_ | _] = Removals} ->
            Removed = maps:from_list([{Name, []} || [_, Name] <- Removals]),
            Failed = [{Name, Room} || [Room, Options] <- rows("SELECT name, opts FROM muc_room"),
                                      Name <- known_users(Options), is_map_key(Name, Removed),
                                      not revoke(Room, Name)],
            Done = [Id || [Id, Name] <- Removals, not lists:keymember(Name, 1, Failed)],
            rows(["WITH done AS (DELETE FROM understudy_presence_removal WHERE id = ANY (",
                  texts(Done), "::bigint[])) SELECT 1"]),
            maps:map(fun(Name, _) -> proplists:get_all_values(Name, Failed) end, Removed);
        _ ->
            #{}
    end.

%% A room whose options cannot be read does not start, so it grants nothing.
known_users(Stored) ->
    Host = mod_understudy:host(),
    try
        Options = ejabberd_sql:decode_term(Stored),
        lists:usort([Name || Key <- [affiliations, roles],
                             {{Name, Domain, <<>>}, _} <- proplists:get_value(Key, Options, []), Domain == Host])
    catch error:_ -> []
    end.

%% A room also remembers a moderator's role, and the step to member is what clears it.
revoke(Room, Name) ->
    understudy_rooms:is_active() orelse exit(normal),
    Host = mod_understudy:host(),
    try
        {ok, Pid} = mod_muc:unhibernate_room(Host, understudy_rooms:domain(), Room),
        [{ok, _} = mod_muc_room:change_item(Pid, jid:make(Name, Host), affiliation, Step,
                                            <<"The user was removed">>)
         || Step <- [member, none]],
        true
    catch _:_ -> false
    end.
