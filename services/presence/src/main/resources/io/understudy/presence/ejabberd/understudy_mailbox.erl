%% Stores each message for a user in the database before its sender is acknowledged (XEP-0198),
%% whether the user is online or not. understudy_delivery sends it from there.
-module(understudy_mailbox).

-export([start/1]).
-export([on_send/1, on_offline/1]).

-include("xmpp.hrl").
-include("ejabberd_sm.hrl").

-import(understudy_sql, [rows/1, text/1, texts/1]).

-define(MAX_WAITING, 1000).

%% mod_mam and mod_carboncopy, at 88 and 89, see only the messages that are not stored.
-spec start(binary()) -> ok.
start(Host) ->
    mod_understudy:add_hooks(Host, ?MODULE, [{user_send_packet, on_send, 80},
                                             {offline_message_hook, on_offline, 40}]).

on_send({#message{type = Type, to = #jid{luser = User, lserver = Host}} = Message,
         #{lserver := Host} = State} = Unchanged)
  when User /= <<>>, Type == chat orelse Type == normal ->
    understudy_sql:or_end(fun() ->
        %% ejabberd refuses a message to a contact whom the sender has blocked.
        case understudy_stanzas:is_stored(Message) andalso is_allowed(State, Message, out) of
            true -> {stop, {drop, accept(Message, State)}};
            false -> Unchanged
        end
    end);
on_send(Unchanged) ->
    Unchanged.

accept(Message, State) ->
    case post(Message, State) of
        ok -> understudy_receipts:remember(State);
        {error, Error} -> xmpp_stream_in:send_error(State, Message, Error)
    end.

%% An invitation from a room waits for its recipient. Any other text that cannot wait is bounced.
on_offline({_, #message{type = Type, body = Body} = Message} = Unchanged) ->
    case xmpp:get_subtag(Message, #muc_user{}) of
        #muc_user{invites = [_ | _]} when Type == normal ->
            case post(Message, none) of
                ok -> {stop, {stored, Message}};
                {error, _} -> Unchanged
            end;
        _ when Body /= [], Type /= headline ->
            Unchanged;
        _ ->
            {stop, {dropped, Message}}
    end.

is_allowed(Owner, #message{to = #jid{lserver = Host}} = Message, Direction) ->
    ejabberd_hooks:run_fold(privacy_check_packet, Host, allow, [Owner, Message, Direction]) == allow.

post(#message{from = From, to = #jid{luser = User, lserver = Host} = To} = Message, State) ->
    IsCopied = understudy_stanzas:is_copied(Message),
    Sent = [Copy || IsCopied, is_map(State), From#jid.luser /= User,
                    Copy <- understudy_recipients:outgoing(From, understudy_streams:former(State))],
    Copies = understudy_recipients:incoming(To, IsCopied) ++ Sent,
    case is_allowed(To, Message, in) andalso store(Message, Copies, State) of
        false ->
            {error, xmpp:err_service_unavailable()};
        <<"full">> ->
            {error, xmpp:err_resource_constraint(<<"The recipient's mailbox is full">>, <<"en">>)};
        <<"unknown">> ->
            case ejabberd_auth:user_exists(User, Host) of
                true ->
                    ejabberd_auth_understudy:account(User),
                    post(Message, State);
                false ->
                    {error, xmpp:err_service_unavailable()}
            end;
        Stored ->
            wake(To),
            Sent == [] orelse understudy_link:wake(From#jid.luser),
            Stored == <<"push">> andalso mod_push:mam_message(Message, User, Host, From, <<>>, chat, recv),
            ok
    end.

store(#message{from = From, to = To} = Message, Copies, State) ->
    Sender = if is_map(State) -> From#jid.luser; true -> <<>> end,
    IsArchived = is_map(State) andalso understudy_stanzas:is_archived(Message),
    Values = [text(One) || One <- [Sender, address(From), To#jid.luser, address(To),
                                   understudy_stanzas:encode(Message)]],
    [[Outcome]] = rows(
        ["SELECT understudy_presence_send(",
         lists:join(",", [understudy_receipts:arguments(Message, State) | Values] ++
                         [atom_to_list(IsArchived), texts([Stream || {Stream, _} <- Copies]),
                          texts([atom_to_binary(Kind) || {_, Kind} <- Copies]),
                          integer_to_list(?MAX_WAITING)]),
         ")"]),
    Outcome.

address(Jid) -> jid:encode(jid:tolower(Jid)).

%% A session that has sent no presence gets only what is addressed to it.
wake(#jid{luser = User, lresource = Resource}) ->
    understudy_link:wake(User),
    [understudy_delivery:wake_session(Pid)
     || #session{sid = {_, Pid}, usr = {_, _, Own}, priority = undefined}
            <- ejabberd_sm_understudy:of_user(User),
        Own == Resource].
