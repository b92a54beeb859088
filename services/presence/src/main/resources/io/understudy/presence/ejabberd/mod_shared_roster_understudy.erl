%% Contact groups: a read-only backend of mod_shared_roster. It answers from memory, because every
%% presence stanza asks, and the SQL backend would take a database error for an empty group.
-module(mod_shared_roster_understudy).
-backend_of({mod_shared_roster, [import, create_group, delete_group, set_group_opts,
                                 add_user_to_group, remove_user_from_group]}).

-export([init/2, use_cache/1, list_groups/1, groups_with_opts/1, get_group_opts/2, get_user_groups/2,
         get_group_explicit_users/2, get_user_displayed_groups/3, is_user_in_group/3]).
-export([reload/0, on_vcard_set/1]).

-include("xmpp.hrl").
-include("ejabberd_sm.hrl").

%% By then the other servers have pushed the new contact too.
-define(PRESENCE_MILLIS, 1500).

init(Host, _Options) -> ejabberd_hooks:add(vcard_iq_set, Host, ?MODULE, on_vcard_set, 90).

%% vCards are cached, because mod_shared_roster reads each member's for the name.
on_vcard_set(#iq{from = #jid{luser = User, lserver = Host}} = Iq) ->
    ets_cache:delete(vcard_cache, {User, Host}, [node() | nodes()]),
    Iq;
on_vcard_set(Error) ->
    Error.

use_cache(_Host) -> false.

list_groups(_Host) -> [Group || {members, Group} <- maps:keys(current())].

%% mod_shared_roster looks here only for groups of all or all online users.
groups_with_opts(_Host) -> [].

get_group_opts(_Host, Group) -> {ok, [{label, Group}, {displayed_groups, [Group]}]}.

get_user_groups({User, _}, _Host) -> maps:get({groups, User}, current(), []).

get_group_explicit_users(Host, Group) -> [{User, Host} || User <- maps:get({members, Group}, current(), [])].

get_user_displayed_groups(User, Host, _Options) ->
    [{Group, [{displayed_groups, [Group]}]} || Group <- get_user_groups({User, Host}, Host)].

is_user_in_group(User, Group, Host) -> lists:member(User, get_group_explicit_users(Host, Group)).

current() -> persistent_term:get(?MODULE, #{}).

%% Reads the groups, and tells this server's sessions what has changed. Returns whether it could.
-spec reload() -> boolean().
reload() ->
    case understudy_sql:once("SELECT name, contact_group FROM understudy_presence_member WHERE enabled ORDER BY 1, 2") of
        {ok, Rows} ->
            Old = current(),
            New = lists:foldl(fun([User, Group], Map) -> add({groups, User}, Group, add({members, Group}, User, Map)) end,
                              #{}, Rows),
            persistent_term:put(?MODULE, New),
            [announce(Session, Old, New) || New /= Old, Session <- ejabberd_sm_understudy:of_node(node())],
            true;
        _ ->
            false
    end.

add(Key, Value, Map) -> Map#{Key => [Value | maps:get(Key, Map, [])]}.

announce(#session{us = {User, Host}, sid = {_, Pid}}, Old, New) ->
    [Before, After] = [[{Contact, Group} || Group <- maps:get({groups, User}, Map, []),
                                            Contact <- maps:get({members, Group}, Map), Contact /= User]
                       || Map <- [Old, New]],
    [begin
         Pid ! {understudy_roster, jid:make(Contact, Host)},
         erlang:send_after(?PRESENCE_MILLIS, Pid, {understudy_presence_of, jid:make(Contact, Host)})
     end || Before /= After, {Contact, _} <- lists:ukeysort(1, (Before -- After) ++ (After -- Before))].
