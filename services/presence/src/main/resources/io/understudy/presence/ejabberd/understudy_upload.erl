%% The HTTP side of file upload (XEP-0363). mod_http_upload signs each slot with a key that both
%% servers have, so a slot is valid on either one.
-module(understudy_upload).

-export([start/1, process/2]).
-export([on_slot_request/6]).

-include("xmpp.hrl").
-include("ejabberd_http.hrl").
-include_lib("kernel/include/logger.hrl").

-define(CHUNK_BYTES, 65536).
-define(RECEIVE_MILLIS, 30000).

%% Uploaded content must never run as a page of this origin.
-define(HEADERS, [{<<"Access-Control-Allow-Origin">>, <<"*">>},
                  {<<"Access-Control-Allow-Methods">>, <<"GET, HEAD, PUT, OPTIONS">>},
                  {<<"Access-Control-Allow-Headers">>, <<"Content-Type">>},
                  {<<"Content-Security-Policy">>, <<"default-src 'none'; sandbox">>},
                  {<<"X-Content-Type-Options">>, <<"nosniff">>}]).

-define(TYPES, #{<<".gif">> => <<"image/gif">>, <<".jpeg">> => <<"image/jpeg">>,
                 <<".jpg">> => <<"image/jpeg">>, <<".png">> => <<"image/png">>,
                 <<".webp">> => <<"image/webp">>, <<".m4a">> => <<"audio/mp4">>,
                 <<".mp3">> => <<"audio/mpeg">>, <<".ogg">> => <<"audio/ogg">>,
                 <<".mp4">> => <<"video/mp4">>, <<".webm">> => <<"video/webm">>,
                 <<".txt">> => <<"text/plain; charset=utf-8">>}).

-spec start(binary()) -> ok.
start(Host) -> mod_understudy:add_hooks(Host, ?MODULE, [{http_upload_slot_request, on_slot_request, 50}]).

%% Only its URL protects a file. Before 26.07, mod_http_upload draws the secret part from the
%% default generator of this process, whose output is predictable.
on_slot_request(Verdict, _Host, _User, _Directory, _Size, _Language) ->
    crypto:rand_seed(),
    Verdict.

-spec process([binary()], #request{}) -> {pos_integer(), list(), term()}.
process(Path, Request) ->
    case mod_understudy:told(<<"uploads">>) of
        null ->
            discard_body(Request),
            refusal(404, <<"Files are stored in the first presence group: point this name at it">>);
        _ ->
            serve(Path, Request)
    end.

serve([_, _, _] = Slot, #request{method = 'PUT', length = Size, raw_path = Target} = Request) ->
    %% ejabberd does not parse the query of a PUT.
    case is_signed(Slot, Size, lists:last(binary:split(Target, <<"?v=">>))) of
        true ->
            Receive = fun(Path) -> ejabberd_http:recv_file(Request, Path) end,
            stored(understudy_upload_store:add(key(Slot), Size, Receive), Request);
        false ->
            discard_body(Request),
            refusal(403, <<"The slot is not valid for this name and size">>)
    end;
serve([_, _, Name] = Slot, #request{method = Method}) when Method == 'GET'; Method == 'HEAD' ->
    case understudy_upload_store:find(key(Slot)) of
        {ok, Path} ->
            Type = maps:get(str:to_lower(filename:extension(Name)), ?TYPES,
                            <<"application/octet-stream">>),
            {200, [{<<"Content-Type">>, Type} | ?HEADERS], {file, Path}};
        error ->
            refusal(404, <<"No such file">>)
    end;
serve(_Path, #request{method = 'OPTIONS'}) ->
    {200, ?HEADERS, <<>>};
serve(_Path, Request) ->
    discard_body(Request),
    refusal(404, <<"No such file">>).

stored(ok, _Request) ->
    {201, ?HEADERS, <<>>};
stored({error, exists}, Request) ->
    discard_body(Request),
    refusal(409, <<"The slot has been used">>);
stored({error, full}, Request) ->
    discard_body(Request),
    ?LOG_WARNING("An upload is refused because presence.upload-total-mb is reached"),
    refusal(413, <<"The server's storage for uploads is full">>);
stored({error, Reason}, _Request) ->
    ?LOG_WARNING("An upload has failed: ~p", [Reason]),
    refusal(503, <<"The file could not be stored; try again">>).

%% An unread body makes ejabberd reset the connection, and the client would not see the refusal.
%% A body beyond the limit for one file is not worth reading.
discard_body(#request{method = 'PUT', length = Size, data = Start, sockmod = Transport, socket = Socket})
  when is_integer(Size) ->
    Size =< mod_http_upload_opt:max_size(mod_understudy:host()) andalso
        discard(Transport, Socket, Size - byte_size(Start));
discard_body(_Request) ->
    false.

discard(_Transport, _Socket, Remaining) when Remaining =< 0 ->
    true;
discard(Transport, Socket, Remaining) ->
    case Transport:recv(Socket, min(Remaining, ?CHUNK_BYTES), ?RECEIVE_MILLIS) of
        {ok, Data} -> discard(Transport, Socket, Remaining - byte_size(Data));
        {error, _} -> false
    end.

refusal(Status, Text) -> {Status, [{<<"Content-Type">>, <<"text/plain">>} | ?HEADERS], Text}.

is_signed(Slot, Size, Signature) when is_integer(Size) ->
    Secret = mod_http_upload_opt:external_secret(mod_understudy:host()),
    Mac = crypto:mac(hmac, sha256, Secret, [lists:join("/", Slot), " ", integer_to_list(Size)]),
    Expected = str:to_hexlist(Mac),
    byte_size(Signature) == byte_size(Expected) andalso
        crypto:hash(sha256, Signature) == crypto:hash(sha256, Expected);
is_signed(_Slot, _Size, _Signature) ->
    false.

%% No name that a user has chosen reaches the file system.
key(Slot) -> binary_to_list(str:to_hexlist(crypto:hash(sha256, lists:join("/", Slot)))).
