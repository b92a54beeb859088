%% Logs and limits failed logins, and refuses disabled users.
%% Refuses a SASL login whose authorization identity is not the user whose password was checked.
%% Before 26.07, ejabberd names a PLAIN session after that identity unchecked. SCRAM ignores it.
-module(understudy_login).

-export([start/1, checks_password_of/1, expire/0]).
-export([on_receive/3, on_result/3]).

-include("xmpp.hrl").
-include_lib("kernel/include/logger.hrl").

-define(SASL2, <<"urn:xmpp:sasl:2">>).

%% Counted for each user and address together, so that neither a stranger nor a colleague behind the
%% same NAT locks others out, as with mod_fail2ban.
-define(MAX_FAILURES, 10).
-define(LOCK_SECONDS, 300).
-define(MAX_TRACKED, 100000).

-spec start(binary()) -> ok.
start(Host) ->
    ets:new(?MODULE, [named_table, public, {heir, whereis(ejabberd_sup), none}]),
    %% There is one SCRAM mechanism, and this hash would cover the bindings that begin_sasl/3 drops.
    ejabberd_config:set_option({disable_sasl_scram_downgrade_protection, Host}, true),
    mod_understudy:add_hooks(Host, ?MODULE, [{c2s_handle_recv, on_receive, 10},
                                             {c2s_auth_result, on_result, 10}]).

%% Called in the client's process for each attempt, also if the directory has the password.
-spec checks_password_of(binary()) -> term().
checks_password_of(User) -> put(?MODULE, User).

on_receive(#{stream_authenticated := true} = State, _Element, _Packet) ->
    State;
on_receive(State, #xmlel{name = <<"auth">>} = Element, _Packet) ->
    begin_sasl(State, ?NS_SASL, fxml:get_tag_cdata(Element));
on_receive(State, #xmlel{name = <<"authenticate">>} = Element, _Packet) ->
    begin_sasl(State, ?SASL2, fxml:get_subtag_cdata(Element, <<"initial-response">>));
on_receive(#{understudy_sasl := {Profile, []}} = State, #xmlel{name = <<"response">>} = Element, _Packet) ->
    State#{understudy_sasl => {Profile, scram_identities(fxml:get_tag_cdata(Element))}};
on_receive(State, _Element, _Packet) ->
    State.

%% No -PLUS mechanism is offered, so a client that could bind the channel sends the flag "y"
%% (RFC 5802, section 6). Newer versions of ejabberd reject that as long as they have a binding.
begin_sasl(State, Profile, Message) ->
    State#{understudy_sasl => {Profile, scram_identities(Message)},
           sasl_channel_bindings => not_available}.

%% Returns the local part of the identity in a GS2 header (RFC 5802, section 7), if there is one.
scram_identities(Base64) ->
    try re:run(base64:decode(Base64), "^[ny],a=([^,@]+)", [{capture, all_but_first, binary}]) of
        {match, [Name]} ->
            [binary:replace(binary:replace(Name, <<"=2C">>, <<",">>, [global]), <<"=3D">>, <<"=">>, [global])];
        nomatch -> []
    catch error:_NoBase64 -> []
    end.

on_result(#{ip := {Address, _}} = State, Result, SessionUser) ->
    Verified = erase(?MODULE),
    {Profile, Requested} = maps:get(understudy_sasl, State, {?NS_SASL, []}),
    Key = {Verified, Address},
    IsLocked = [] /= [Count || {_, Count, _} <- ets:lookup(?MODULE, Key), Count >= ?MAX_FAILURES],
    IsOwn = lists:all(fun(Name) -> jid:nodeprep(Name) == Verified end, [SessionUser | Requested]),
    IsDisabled = ejabberd_auth_understudy:is_disabled(),
    if Verified == undefined, Result /= true -> State;
       IsLocked -> {stop, refuse(State, Profile, Key, <<"temporary-auth-failure">>)};
       Result /= true -> count_failure(Key), State;
       not IsOwn -> {stop, refuse(State, Profile, Key, <<"invalid-authzid">>)};
       IsDisabled -> {stop, refuse(State, Profile, Key, <<"account-disabled">>)};
       true -> ets:delete(?MODULE, Key), State
    end.

count_failure(Key) ->
    log(Key, <<"not-authorized">>),
    (ets:info(?MODULE, size) < ?MAX_TRACKED orelse ets:member(?MODULE, Key)) andalso
        ets:update_counter(?MODULE, Key, 1, {Key, 0, erlang:monotonic_time(second)}).

-spec expire() -> non_neg_integer().
expire() ->
    Oldest = erlang:monotonic_time(second) - ?LOCK_SECONDS,
    ets:select_delete(?MODULE, [{{'_', '_', '$1'}, [{'<', '$1', Oldest}], [true]}]).

log({User, Address}, Condition) ->
    ?LOG_WARNING("Failed login of ~ts from ~ts: ~ts", [User, misc:ip_to_list(Address), Condition]).

%% Only the end of the stream keeps ejabberd from completing the login.
refuse(State, Profile, Key, Condition) ->
    log(Key, Condition),
    Reason = #xmlel{name = Condition, attrs = [{<<"xmlns">>, ?NS_SASL}]},
    Failure = #xmlel{name = <<"failure">>, attrs = [{<<"xmlns">>, Profile}], children = [Reason]},
    xmpp_stream_in:send(xmpp_stream_in:send(State, Failure), xmpp:serr_not_authorized()).
