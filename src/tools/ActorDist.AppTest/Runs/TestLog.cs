using ActorDist.Harness.Runs;
using ActorDist.Lab.AppChecks;

namespace ActorDist.AppTest.Runs;

/// <summary>What a test has done to the cluster, in the time of its check.</summary>
/// <param name="client">Has the clock.</param>
/// <param name="progress">Gets each event at once.</param>
internal sealed class TestLog(CheckClient client, Action<RunEvent> progress)
{
    public List<RunEvent> Events { get; } = [];

    public List<RunFault> Faults { get; } = [];

    public double Now => client.Now;

    public void Fault(string text) => Add(Story.Fault, text);

    public void Repair(string text) => Add(Story.Repair, text);

    public void Add(string what, string text)
    {
        var added = new RunEvent(Now, what, text);
        Events.Add(added);
        progress(added);
    }
}
