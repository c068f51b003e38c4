using System.Globalization;
using ActorDist.Core.Lifecycle;
using Xunit;

namespace ActorDist.Core.Tests.Lifecycle;

/// <summary>Runs the commands of each file in tests/lifecycle-scenarios, and compares the nodes' steps with those in the file.</summary>
public sealed class LifecycleScenarioTests
{
    private static readonly ScenarioFiles Folder = new("lifecycle-scenarios");

    private readonly LifecycleWorld _world = new();

    public static TheoryData<string> Files => Folder.Names;

    [Theory]
    [MemberData(nameof(Files))]
    public void The_nodes_take_the_steps_that_the_file_shows(string file)
    {
        Folder.AssertMatches(file, lines => ScenarioFiles.Transcript(lines, Run));

        Assert.Null(_world.Violation);
    }

    private List<string> Run(string line)
    {
        List<string> steps = [];
        var began = _world.Now;
        _world.Trace = step => steps.Add(string.Create(CultureInfo.InvariantCulture, $"{(_world.Now - began) / 1000.0,4:0.0} s  {step}"));
        switch (line.Split(' ', StringSplitOptions.RemoveEmptyEntries))
        {
            case []:
                break;
            case ["form"]:
                _world.Trace = null;
                _world.Wait(10_000);
                break;
            case ["wait", var seconds]:
                _world.Wait(1000 * long.Parse(seconds, CultureInfo.InvariantCulture));
                break;
            case ["cut", var one, .. var others]:
                Array.ForEach(others, other => _world.Cut(Node(one), Node(other)));
                break;
            case ["heal"]:
                _world.Heal();
                break;
            case ["kill", var name]:
                LifecycleWorld.Kill(Node(name));
                break;
            case ["start", var name]:
                _world.Start(Node(name));
                break;
            case ["down", var name]:
                _world.Down(Node(name));
                break;
            case ["dismiss", var name]:
                _world.Handle(Node(name), new LifecycleInput.Dismissed());
                break;
            case ["sigterm", var name]:
                _world.Handle(Node(name), new LifecycleInput.ShutdownBegan(IsDowning: false));
                break;
            default:
                throw new FormatException("Use form, wait, cut, heal, kill, start, down, dismiss or sigterm.");
        }

        return steps;
    }

    private ModelNode Node(string name) => _world.Nodes.Find(node => string.Equals(node.Name, name, StringComparison.Ordinal))
        ?? throw new FormatException($"There is no node {name}.");
}
