%% Passes roster changes and contact requests through the database while the link between the
%% servers is down.
-module(understudy_roster_sync).

-export([start/1, record_change/2, poll/2]).
-export([on_send/3, on_info/2, on_copy/2]).

-include("xmpp.hrl").
-include("ejabberd_sm.hrl").
-include("mod_roster.hrl").

-import(understudy_sql, [text/1]).

-spec start(binary()) -> ok.
start(Host) ->
    mod_understudy:add_hooks(Host, ?MODULE, [{c2s_handle_send, on_send, 40},
                                             {c2s_handle_info, on_info, 40},
                                             {c2s_copy_session, on_copy, 50}]).

%% Called within the transaction of the change. A broken link is noticed only seconds later, so
%% every change is recorded.
-spec record_change(binary(), ljid()) -> term().
record_change(User, Contact) ->
    ejabberd_sql:sql_query_t(
        [["INSERT INTO understudy_presence_roster_change (name, contact, server) VALUES (",
          text(User), ",", text(jid:encode(Contact)), ",", text(atom_to_binary(node())), ")"]]).

%% Applies recent removals of users, and the other servers' changes if their link was down. Takes
%% and returns those that are applied.
-spec poll([[binary()]], boolean()) -> [[binary()]].
poll(Applied, WasDown) ->
    case understudy_sql:once(["SELECT id, name, contact FROM understudy_presence_roster_change"
                              " WHERE created > now() - interval '1 minute' AND server <> ",
                              text(atom_to_binary(node())), [" AND server = ''" || not WasDown]]) of
        {ok, Changes} ->
            New = lists:usort([{User, Contact} || [_, User, Contact] <- Changes -- Applied]),
            New == [] orelse mod_roster_understudy:forget(),
            [Pid ! {understudy_roster, jid:decode(Contact)}
             || {User, Contact} <- New,
                #session{sid = {_, Pid}} <- ejabberd_sm_understudy:of_user(User),
                node(Pid) == node()],
            Changes;
        _ ->
            Applied
    end.

%% A contact request is shown to a session only once.
on_send(State, #presence{type = subscribe, from = #jid{} = From}, _Result) ->
    State#{understudy_requests => (requests(State))#{jid:tolower(From) => true}};
on_send(State, _Packet, _Result) ->
    State.

on_info(#{jid := #jid{luser = User, lserver = Host}} = State, {understudy_roster, Contact}) ->
    {ok, Items} = mod_roster_understudy:get_roster(User, Host),
    Key = jid:tolower(Contact),
    Item = case lists:keyfind(Key, #roster.jid, Items) of
               false -> #roster{jid = Key, subscription = remove};
               Found -> Found
           end,
    Shown = case mod_shared_roster:get_jid_info({none, none, []}, User, Host, Contact) of
                {both, _, Groups} -> Item#roster{subscription = both, ask = none, groups = Item#roster.groups ++ Groups};
                _ -> Item
            end,
    {stop, show_request(Shown, push(Shown, State))};
%% A contact has joined or left one of the user's contact groups.
on_info(#{jid := #jid{luser = User, lserver = Host} = Jid} = State, {understudy_presence_of, Contact}) ->
    {Kind, _, _} = ejabberd_hooks:run_fold(roster_get_jid_info, Host, {none, none, []}, [User, Host, Contact]),
    Sees = Kind == both orelse Kind == to,
    Sees andalso is_map_key(pres_last, State) andalso
        ejabberd_router:route(#presence{type = probe, from = Jid, to = Contact}),
    [ejabberd_router:route(#presence{type = unavailable, from = jid:replace_resource(Contact, Resource), to = Jid})
     || not Sees, {_, Resource} <- ejabberd_sm:get_user_present_resources(Contact#jid.luser, Host)],
    {stop, State};
on_info(State, _Other) ->
    State.

%% An unanswered request alone does not put a contact on the roster.
push(#roster{subscription = none, ask = in}, State) ->
    State;
push(Item, #{jid := Jid} = State) ->
    ejabberd_c2s:send(State, #iq{type = set, id = <<"push", (p1_rand:get_string())/binary>>,
                                 from = jid:remove_resource(Jid), to = Jid,
                                 sub_els = [#roster_query{items = [mod_roster:encode_item(Item)]}]}).

show_request(#roster{jid = Contact, ask = Ask, askmessage = Text}, #{jid := Jid} = State)
  when Ask == in orelse Ask == both ->
    case is_map_key(pres_last, State) andalso not is_map_key(Contact, requests(State)) of
        true ->
            ejabberd_c2s:send(State, #presence{type = subscribe, from = jid:make(Contact), to = Jid,
                                               status = xmpp:mk_text(Text)});
        false ->
            State
    end;
show_request(#roster{jid = Contact}, State) ->
    State#{understudy_requests => maps:remove(Contact, requests(State))}.

on_copy(State, Previous) -> State#{understudy_requests => requests(Previous)}.

requests(State) -> maps:get(understudy_requests, State, #{}).
