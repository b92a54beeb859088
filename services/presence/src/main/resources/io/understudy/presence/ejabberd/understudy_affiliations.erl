%% Revokes the room affiliations of removed users, so that a later user of the same name inherits
%% none. A running room holds its affiliations in memory, so the server that runs the rooms does it.
-module(understudy_affiliations).

-export([start/0, await_revoked/1]).

-import(understudy_sql, [rows/1, text/1, texts/1]).

-define(INTERVAL_MILLIS, 500).
-define(BATCH, "1000").

-spec start() -> true.
start() -> mod_understudy:keep(?MODULE, fun loop/0).

%% Returns when no affiliation of an earlier user of this name is left.
-spec await_revoked(binary()) -> ok.
await_revoked(User) ->
    understudy_sql:patiently(fun() ->
        case understudy_sql:once(["SELECT 1 FROM understudy_presence_removal WHERE name = ", text(User)]) of
            {ok, []} -> {ok, ok};
            Pending -> {again, Pending}
        end
    end).

%% A round has its own process. If it fails, its rows stay for the next one.
loop() ->
    timer:sleep(?INTERVAL_MILLIS),
    case understudy_rooms:is_active() of
        true ->
            {_, Round} = spawn_monitor(fun revoke_batch/0),
            receive {'DOWN', Round, _, _, _} -> ok end,
            %% The round may have started a room just after the rooms had moved away.
            understudy_rooms:is_active() orelse understudy_rooms:set_active(false);
        false ->
            ok
    end,
    loop().

revoke_batch() ->
    case understudy_sql:once("SELECT id, name FROM understudy_presence_removal ORDER BY id LIMIT " ?BATCH) of
        {ok, [_ | _] = Removals} ->
            Removed = maps:from_list([{{Name, mod_understudy:host(), <<>>}, true} || [_, Name] <- Removals]),
            [revoke(Room, jid:make(Jid))
             || [Room, Options] <- rows("SELECT name, opts FROM muc_room"),
                Jid <- known_users(ejabberd_sql:decode_term(Options)), is_map_key(Jid, Removed)],
            rows(["WITH done AS (DELETE FROM understudy_presence_removal WHERE id = ANY (",
                  texts([Id || [Id, _] <- Removals]), "::bigint[])) SELECT 1"]);
        _ ->
            ok
    end.

known_users(Options) ->
    lists:usort([Jid || Key <- [affiliations, roles], {Jid, _} <- proplists:get_value(Key, Options, [])]).

%% A room also remembers a moderator's role, and the step to member is what clears it.
revoke(Room, Jid) ->
    understudy_rooms:is_active() orelse exit(normal),
    {ok, Pid} = mod_muc:unhibernate_room(mod_understudy:host(), understudy_rooms:domain(), Room),
    [{ok, _} = mod_muc_room:change_item(Pid, Jid, affiliation, Step, <<"The user was removed">>)
     || Step <- [member, none]].
