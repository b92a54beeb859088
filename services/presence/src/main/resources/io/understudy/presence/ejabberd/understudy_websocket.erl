%% Limits the size of WebSocket messages, which ejabberd would buffer whole, even before a login.
%% The HTTP process keeps the TLS socket and checks each frame header. ejabberd's handler runs in a
%% second process, with this module as its transport.
-module(understudy_websocket).

-export([socket_handoff/3]).
-export([send/2, setopts/2, close/1]).

-include("ejabberd_http.hrl").

%% Status codes of RFC 6455, section 7.4.1.
-define(PROTOCOL_ERROR, 1002).
-define(TOO_BIG, 1009).

%% `header' is the start of an incomplete frame header, `remaining' what is missing of the current
%% payload, and `size' the length of the message's earlier fragments.
-record(frames, {limit, header = <<>>, remaining = 0, size = 0}).

-spec socket_handoff([binary()], #request{}, list()) -> term().
socket_handoff(Path, #request{sockmod = fast_tls, socket = Socket} = Request, Options) ->
    Relay = self(),
    Relayed = Request#request{sockmod = ?MODULE, socket = Relay, data = <<>>},
    Handler = spawn_link(fun() ->
        Relay ! {?MODULE, done, ejabberd_http_ws:socket_handoff(Path, Relayed, Options)}
    end),
    {_, Limit} = lists:keyfind(max_stanza_size, 1, ejabberd_c2s_config:get_c2s_limits()),
    relay(Socket, Handler, #frames{limit = Limit}).

send(Relay, Data) -> call(Relay, send, [Data]).

setopts(Relay, Options) -> call(Relay, setopts, [Options]).

close(Relay) -> call(Relay, close, []).

call(Relay, Function, Arguments) ->
    Relay ! {?MODULE, call, Function, Arguments},
    receive {?MODULE, result, Result} -> Result end.

relay(Socket, Handler, Frames) ->
    receive
        {?MODULE, done, Response} ->
            Response;
        {?MODULE, call, Function, Arguments} ->
            Handler ! {?MODULE, result, apply(fast_tls, Function, [Socket | Arguments])},
            relay(Socket, Handler, Frames);
        {tcp, _, _} when Frames == closed ->
            relay(Socket, Handler, closed);
        {tcp, _, Encrypted} ->
            relay(Socket, Handler, forward(fast_tls:recv_data(Socket, Encrypted), Socket, Handler, Frames));
        Closed when element(1, Closed) == tcp_closed; element(1, Closed) == tcp_error ->
            Handler ! {tcp_closed, self()},
            relay(Socket, Handler, closed)
    end.

forward({ok, Data}, Socket, Handler, Frames) ->
    case check(Data, Frames) of
        {ok, Next} ->
            Handler ! {tcp, self(), Data},
            Next;
        {error, Status} ->
            refuse(Status, Socket, Handler)
    end;
forward({error, _}, Socket, Handler, _Frames) ->
    refuse(?PROTOCOL_ERROR, Socket, Handler).

refuse(Status, Socket, Handler) ->
    fast_tls:send(Socket, <<16#88, 2, Status:16>>),
    fast_tls:close(Socket),
    Handler ! {tcp_closed, self()},
    closed.

check(Data, #frames{remaining = Remaining} = Frames) when byte_size(Data) =< Remaining ->
    {ok, Frames#frames{remaining = Remaining - byte_size(Data)}};
check(Data, #frames{header = <<>>, remaining = Remaining} = Frames) ->
    <<_:Remaining/binary, Rest/binary>> = Data,
    check_header(Rest, Frames#frames{remaining = 0});
check(Data, #frames{header = Start} = Frames) ->
    check_header(<<Start/binary, Data/binary>>, Frames#frames{header = <<>>}).

%% A client must mask its frames, and ejabberd loses the frame boundaries if it does not.
check_header(<<_, 0:1, _/bits>>, _Frames) ->
    {error, ?PROTOCOL_ERROR};
check_header(<<Kind, 1:1, 127:7, Length:64, _Mask:32, Rest/binary>>, Frames) ->
    check_frame(<<Kind>>, Length, Rest, Frames);
check_header(<<Kind, 1:1, 126:7, Length:16, _Mask:32, Rest/binary>>, Frames) ->
    check_frame(<<Kind>>, Length, Rest, Frames);
check_header(<<Kind, 1:1, Length:7, _Mask:32, Rest/binary>>, Frames) when Length < 126 ->
    check_frame(<<Kind>>, Length, Rest, Frames);
check_header(Start, Frames) ->
    {ok, Frames#frames{header = Start}}.

%% A control frame may come between the fragments of a message.
check_frame(<<_:4, Opcode:4>>, Length, _Rest, _Frames) when Opcode >= 8, Length > 125 ->
    {error, ?PROTOCOL_ERROR};
check_frame(<<_:4, Opcode:4>>, Length, Rest, Frames) when Opcode >= 8 ->
    check(Rest, Frames#frames{remaining = Length});
check_frame(_Kind, Length, _Rest, #frames{size = Size, limit = Limit}) when Size + Length > Limit ->
    {error, ?TOO_BIG};
check_frame(<<1:1, _:7>>, Length, Rest, Frames) ->
    check(Rest, Frames#frames{remaining = Length, size = 0});
check_frame(_Fragment, Length, Rest, #frames{size = Size} = Frames) ->
    check(Rest, Frames#frames{remaining = Length, size = Size + Length}).
