using ActorDist.Lab.Following;

namespace ActorDist.Agent.Tapping;

/// <summary>A client's request to one node. The messages that the calling code causes from now on belong to it.</summary>
internal sealed class FollowedRequest
{
    private readonly TraceLog _log;
    private readonly int _id;

    /// <summary>Call it in an async method, whose end restores the earlier cause.</summary>
    public FollowedRequest(ActorTap tap, TraceKey key, string request)
    {
        _log = tap.Traces.Open(key);
        _id = _log.Add((id, now) => new Hop(id, Hop.Client, MessageText.Shorten(request), tap.Outside.Name, now)
        {
            FromNode = Hop.Client,
            Received = now,
        });
        Causes.Switch(new Cause(_log, _id, tap.Outside, tap.Outside));
    }

    public void Answer(string answer) =>
        _log.Add((id, now) => new Hop(id, _log.Tap.Outside.Name, answer, Hop.Client, now) { Cause = _id, ToNode = Hop.Client });
}
