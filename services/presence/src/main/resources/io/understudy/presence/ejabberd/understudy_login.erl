%% Refuses a SASL login whose authorization identity is not the user whose password was checked.
%% Before 26.07, ejabberd names a PLAIN session after that identity unchecked. SCRAM ignores it.
-module(understudy_login).

-export([start/1, checks_password_of/1]).
-export([on_receive/3, on_result/3]).

-include("xmpp.hrl").
-include_lib("kernel/include/logger.hrl").

-define(SASL2, <<"urn:xmpp:sasl:2">>).

-spec start(binary()) -> ok.
start(Host) ->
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

on_result(State, true, SessionUser) ->
    Verified = erase(?MODULE),
    {Profile, Requested} = maps:get(understudy_sasl, State, {?NS_SASL, []}),
    case lists:all(fun(Name) -> jid:nodeprep(Name) == Verified end, [SessionUser | Requested]) of
        true -> State;
        false -> {stop, refuse(State, Profile, Verified)}
    end;
on_result(State, _Failure, _User) ->
    State.

%% Only the end of the stream keeps ejabberd from completing the login.
refuse(State, Profile, User) ->
    ?LOG_WARNING("A login of ~ts is refused: it asks to act as another user", [User]),
    Reason = #xmlel{name = <<"invalid-authzid">>, attrs = [{<<"xmlns">>, ?NS_SASL}]},
    Failure = #xmlel{name = <<"failure">>, attrs = [{<<"xmlns">>, Profile}], children = [Reason]},
    xmpp_stream_in:send(xmpp_stream_in:send(State, Failure), xmpp:serr_not_authorized()).
