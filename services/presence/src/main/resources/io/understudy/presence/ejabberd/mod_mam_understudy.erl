%% The message archive for mod_mam: ejabberd's SQL backend, retried during a failover. Messages are
%% archived in the transaction that accepts them, so mod_mam itself stores nothing.
-module(mod_mam_understudy).

%% Preferences are refused, and the presence service deletes old messages.
-backend_of({mod_mam, [write_prefs, delete_old_messages]}).

-export([init/2, store/8, store/10, select/7, extended_fields/0, extended_fields/1,
         additional_namespaces/1, get_prefs/2, use_cache/1, remove_user/2, remove_room/3,
         remove_from_archive/3, is_empty_for_user/2, is_empty_for_room/3]).

init(_Host, _Options) -> ok.

store(_Stanza, _Host, _Owner, _Type, _Peer, _Nick, _Direction, _Id) -> ok.

store(_Stanza, _Host, _Owner, _Type, _Peer, _Nick, _Direction, _Id, _OriginId, _Retract) -> ok.

%% The backend reports a database error as an empty, incomplete page. Its full-text search is for
%% MySQL only.
select(Host, Requestor, Archive, Query, Page, Type, Flags) ->
    case proplists:get_value(withtext, Query, <<>>) of
        <<>> ->
            understudy_sql:patiently(fun() ->
                case mod_mam_sql:select(Host, Requestor, Archive, Query, Page, Type, Flags) of
                    {[], false, 0} -> {again, no_answer};
                    Result -> {ok, Result}
                end
            end);
        _ ->
            {error, db_failure}
    end.

extended_fields() -> [].

extended_fields(_Host) -> [].

additional_namespaces(_Host) -> [].

get_prefs(_User, _Host) -> error.

use_cache(_Host) -> false.

remove_user(User, Host) -> mod_mam_sql:remove_user(User, Host).

%% A later room of the same name must not inherit the archive.
remove_room(_Host, Name, Domain) ->
    understudy_sql:rows(["WITH removed AS (DELETE FROM archive WHERE username = ",
                         understudy_sql:text(<<Name/binary, "@", Domain/binary>>), ") SELECT 1"]).

remove_from_archive(Owner, Host, Selection) -> mod_mam_sql:remove_from_archive(Owner, Host, Selection).

is_empty_for_user(User, Host) -> mod_mam_sql:is_empty_for_user(User, Host).

is_empty_for_room(Host, Name, Domain) -> mod_mam_sql:is_empty_for_room(Host, Name, Domain).
