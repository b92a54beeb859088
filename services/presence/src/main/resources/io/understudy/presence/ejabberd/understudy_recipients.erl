%% Chooses the streams that get a message, by RFC 6121 section 8.5 and XEP-0280.
%%
%% A session without a connection, or one that has just ended, keeps getting its copies, because
%% its device may come back. It never keeps a message from a device that is responsive.
-module(understudy_recipients).

-export([incoming/2, outgoing/2, responsive/1, is_preferred/2]).

-include("xmpp.hrl").
-include("ejabberd_sm.hrl").

-type copy() :: {Stream :: binary(), original | received | sent}.

%% Returns the copies for the devices of the recipient.
-spec incoming(jid(), boolean()) -> [copy()].
incoming(#jid{luser = User, lresource = Resource}, IsCopied) ->
    All = devices(User),
    Responsive = responsive(User),
    IsAddressed = fun(#session{usr = {_, _, Own}}) -> Own == Resource end,
    IsOriginal = case lists:any(IsAddressed, Responsive) of
                     true -> IsAddressed;
                     false -> fun(#session{priority = Priority} = One) ->
                                  IsAddressed(One) orelse is_preferred(Priority, Responsive)
                              end
                 end,
    {Originals, Others} = lists:partition(IsOriginal, All),
    copies(Originals, original) ++
        copies([One || IsCopied, One <- Others, wants_carbons(One)], received).

%% Returns the copies for the other devices of the sender, whose own streams are `Own'.
-spec outgoing(jid(), [binary()]) -> [copy()].
outgoing(#jid{luser = User, lresource = Resource}, Own) ->
    copies([One || #session{usr = {_, _, Other}} = One <- devices(User),
                   Other /= Resource, wants_carbons(One),
                   not lists:member(understudy_streams:of_session(One), Own)],
           sent).

-spec responsive(binary()) -> [#session{}].
responsive(User) ->
    [One || One <- ejabberd_sm_understudy:of_user(User), not understudy_streams:is_stalled(One)].

%% Returns whether a session with this priority gets messages to the bare address.
-spec is_preferred(integer() | undefined, [#session{}]) -> boolean().
is_preferred(Priority, Responsive) ->
    is_integer(Priority) andalso
        Priority >= lists:max([0 | [P || #session{priority = P} <- Responsive, is_integer(P)]]).

devices(User) ->
    Sessions = ejabberd_sm_understudy:of_user(User),
    Streams = [understudy_streams:of_session(One) || One <- Sessions],
    Sessions ++ [One || One <- understudy_departed:of_user(User),
                        not lists:member(understudy_streams:of_session(One), Streams)].

wants_carbons(#session{priority = Priority, info = Info}) ->
    is_integer(Priority) andalso lists:keymember(carboncopy, 1, Info).

copies(Sessions, Kind) -> [{understudy_streams:of_session(One), Kind} || One <- Sessions].
