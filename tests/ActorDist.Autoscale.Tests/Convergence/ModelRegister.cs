using ActorDist.Autoscale.Cloud;
using ActorDist.Autoscale.Convergence.Converging;
using ActorDist.Autoscale.Convergence.Planning;

namespace ActorDist.Autoscale.Tests.Convergence;

/// <summary>A model of the group's register as its owners see it. It also records every desired size.</summary>
internal sealed class ModelRegister
{
    private long _epoch;
    private long _clean;

    public ConvergenceGoal Goal { get; private set; } = new(0, Version: 1, IsDirty: true) { LaunchVersion = 1 };

    /// <summary>The desired size at each version.</summary>
    public Dictionary<long, int> Desired { get; } = new() { [1] = 0 };

    public IReadOnlyList<string> Errors { get; private set; } = [];

    public void Disown(string server)
    {
        Goal = Goal with { Disowned = Goal.Disowned.Add(server) };
        Decide(Goal.Desired);
    }

    public void Balance(LoadBalancing balancing) => Goal = Goal with { Balancing = balancing };

    public void Launch(string launch) => Goal = Goal with { Launch = launch };

    public void Decide(int desired)
    {
        Goal = Goal with { Desired = desired, Version = Goal.Version + 1, IsDirty = true };
        Desired[Goal.Version] = desired;
    }

    public RecordReply Read() => new(RecordOutcome.Done, _epoch, Goal);

    public RecordReply Claim()
    {
        _epoch++;
        return Read();
    }

    public RecordReply MarkDirty(long epoch)
    {
        if (epoch < _epoch)
        {
            return new RecordReply(RecordOutcome.Stale);
        }

        Decide(Goal.Desired);
        return Read();
    }

    public RecordReply RecordVictims(ConvergerOutput.RecordVictims command)
    {
        if (command.Epoch < _epoch)
        {
            return new RecordReply(RecordOutcome.Stale);
        }

        if (command.Version != Goal.Version)
        {
            return new RecordReply(RecordOutcome.Failed, Error: "superseded");
        }

        Report(command.Servers, command.Errors);
        Goal = Goal with { Victims = Goal.Victims.Union(command.Victims) };
        return Read();
    }

    public RecordReply Settle(ConvergerOutput.Settle command)
    {
        if (command.Epoch < _epoch)
        {
            return new RecordReply(RecordOutcome.Stale);
        }

        if (command.IsConverged)
        {
            _clean = Math.Max(_clean, command.Version);
        }

        Goal = Goal with { IsDirty = Goal.Version > _clean, Victims = Goal.Victims.Intersect(command.Servers.Select(server => server.Id)) };
        Report(command.Servers, command.Errors);
        return Read();
    }

    private void Report(IReadOnlyList<CloudServer> servers, IReadOnlyList<string> errors)
    {
        Errors = errors;
        Goal = Goal with
        {
            Servers = [.. servers.Select(server => new CloudServer(server.Id, server.Status, "", server.CreatedMs, server.LaunchVersion))],
        };
    }
}
