using Akka.Actor;
using Akka.Coordination;

namespace ActorDist.Coordination.App;

/// <summary>A deliberately broken lease: each node grants it to itself.</summary>
internal sealed class UncoordinatedLease(LeaseSettings settings, ExtendedActorSystem system)
    : ActorDistLease(settings, system, static (_, _) => static () => [new AlwaysFree()])
{
    private sealed class AlwaysFree : ILockNode
    {
        public Task<bool> IsHeldAsync(string name, CancellationToken cancellation) => Task.FromResult(false);

        public Task<string> OpenAsync(TimeSpan lease, string owner, CancellationToken cancellation) => Task.FromResult($"{Guid.NewGuid()}");

        public Task<long?> AcquireAsync(string name, string session, string owner, CancellationToken cancellation) => Task.FromResult<long?>(1);

        public Task<string[]> RenewAsync(string[] sessions, CancellationToken cancellation) => Task.FromResult<string[]>([]);

        public Task CloseAsync(string session, CancellationToken cancellation) => Task.CompletedTask;
    }
}
