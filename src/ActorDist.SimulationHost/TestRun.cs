using System.Reflection;
using ActorDist.Testbed.Processes;

namespace ActorDist.SimulationHost;

/// <summary>Runs one test method, with new fixtures, on simulated nodes.</summary>
internal static class TestRun
{
    public static async Task RunAsync(string assembly, string typeName, string method)
    {
        ProcessTable.Current = new SimulatedProcessTable();
        var type = Assembly.LoadFrom(assembly).GetType(typeName, throwOnError: true)!;
        var constructor = type.GetConstructors().Single();
        var test = constructor.Invoke([.. constructor.GetParameters().Select(fixture => Activator.CreateInstance(fixture.ParameterType))]);
        if (type.GetMethod("InitializeAsync") is { } initialize)
            await initialize.CreateDelegate<Func<ValueTask>>(test)();
        // Nothing is disposed: the nodes and the temporary folder end with the simulator.
        await type.GetMethod(method)!.CreateDelegate<Func<Task>>(test)();
    }
}
