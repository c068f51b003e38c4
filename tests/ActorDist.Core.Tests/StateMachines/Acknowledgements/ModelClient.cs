using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Acknowledgements;

namespace ActorDist.Core.Tests.StateMachines.Acknowledgements;

/// <summary>A client of <see cref="KeyModel"/>. Its clock is wrong by any amount, but never goes back.</summary>
internal sealed class ModelClient(ulong id, long clock, bool acknowledges)
{
    public long Clock { get; set; } = clock;

    public List<Call> Open { get; } = [];

    public Call Begin(byte[]? command)
    {
        var call = new Call(this, new OpId(id, (ulong)++Clock), command);
        Open.Add(call);
        return call;
    }

    public CallAttempt Attempt(Call call) => new(call.Number, new ClientProgress(id, ++Clock, acknowledges ? Open[0].Number : 0));

    /// <summary>A call without a command is a transaction that puts a value.</summary>
    internal sealed class Call(ModelClient client, OpId id, byte[]? command)
    {
        public ModelClient Client => client;

        public OpId Id => id;

        public long Number => (long)id.Sequence;

        public byte[]? Command => command;

        public bool IsOpen => client.Open.Contains(this);

        /// <summary>The version and reply of its one execution, or null before that.</summary>
        public string? Result { get; set; }
    }
}
