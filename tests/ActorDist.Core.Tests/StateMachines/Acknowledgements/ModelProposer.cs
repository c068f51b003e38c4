using ActorDist.Core.StateMachines.Acknowledgements;

namespace ActorDist.Core.Tests.StateMachines.Acknowledgements;

/// <summary>A proposer's memory of reports, with a clock that the test sets.</summary>
internal sealed class ModelProposer : IKnownClients
{
    private readonly Dictionary<ulong, ClientProgress> _reports = [];

    public long Now { get; set; }

    public ClientProgress? Find(ulong client) => _reports.TryGetValue(client, out var report) ? report : null;

    public ClientProgress Learn(in ClientProgress progress) =>
        _reports[progress.Client] = Find(progress.Client)?.Merge(progress) ?? progress;
}
