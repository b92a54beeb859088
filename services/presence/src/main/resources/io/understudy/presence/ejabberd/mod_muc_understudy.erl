%% Room storage: ejabberd's SQL backend, retried during a failover. That backend reports a database
%% error as a room that does not exist, and anyone could then create the room and own its archive.
-module(mod_muc_understudy).

%% Running rooms and their occupants are in Mnesia, and nothing is imported.
-backend_of({mod_muc, [register_online_room, unregister_online_room, find_online_room,
                       find_online_room_by_pid, get_online_rooms, count_online_rooms, rsm_supported,
                       register_online_user, unregister_online_user, count_online_rooms_by_user,
                       get_online_rooms_by_user, import]}).

-export([init/2, store_room/5, restore_room/3, forget_room/3, get_rooms/2, can_use_nick/4,
         get_nick/3, get_nicks/2, set_nick/4, get_subscribed_rooms/3, remove_user/2]).
-export([set_affiliation/6, set_affiliations/4, get_affiliation/5, get_affiliations/3,
         search_affiliation/4]).

init(_Host, _Options) -> ok.

store_room(Host, Domain, Name, Options, Changes) ->
    understudy_sql:transaction(fun() -> mod_muc_sql:store_room(Host, Domain, Name, Options, Changes) end).

restore_room(Host, Domain, Name) ->
    understudy_sql:patiently(fun() ->
        case understudy_sql:once(["SELECT 1 FROM muc_room WHERE name = ", understudy_sql:text(Name),
                                  " AND host = ", understudy_sql:text(Domain)]) of
            {ok, []} ->
                {ok, error};
            _ ->
                case mod_muc_sql:restore_room(Host, Domain, Name) of
                    error -> {again, error};
                    Options -> {ok, Options}
                end
        end
    end).

%% An occupant can store a message until the room's row is gone.
forget_room(Host, Domain, Name) ->
    Result = understudy_sql:transaction(fun() -> mod_muc_sql:forget_room(Host, Domain, Name) end),
    mod_mam_understudy:remove_room(Host, Name, Domain),
    Result.

get_rooms(Host, Domain) -> mod_muc_sql:get_rooms(Host, Domain).

can_use_nick(Host, Domain, Jid, Nick) -> mod_muc_sql:can_use_nick(Host, Domain, Jid, Nick).

get_nick(Host, Domain, Jid) -> mod_muc_sql:get_nick(Host, Domain, Jid).

%% Nobody may register a nickname.
get_nicks(_Host, _Domain) -> [].

set_nick(Host, Domain, Jid, Nick) -> mod_muc_sql:set_nick(Host, Domain, Jid, Nick).

get_subscribed_rooms(Host, Domain, Jid) -> mod_muc_sql:get_subscribed_rooms(Host, Domain, Jid).

remove_user(Host, User) -> mod_muc_sql:remove_user(Host, User).

%% As with the SQL backend, affiliations are stored among the room's options.

set_affiliation(_Host, _Room, _Domain, _Jid, _Affiliation, _Reason) -> {error, not_implemented}.

set_affiliations(_Host, _Room, _Domain, _Affiliations) -> {error, not_implemented}.

get_affiliation(_Host, _Room, _Domain, _User, _Server) -> {error, not_implemented}.

get_affiliations(_Host, _Room, _Domain) -> {error, not_implemented}.

search_affiliation(_Host, _Room, _Domain, _Affiliation) -> {error, not_implemented}.
