using ActorDist.DebugNode;
using ActorDist.Harness.Processes;
using ActorDist.Node;
using ActorDist.Testbed.Processes;
using NodeProcess = ActorDist.Node.Hosting.NodeProcess;

// Runs one node of the local cluster in this process, so that an IDE can debug it from its first line.
if (args is not [var name] || name.StartsWith('-'))
{
    await Console.Error.WriteLineAsync("Pass the name of a node of the local cluster, such as n1. This process then takes its place.");
    return 2;
}

string[] nodeArguments;
try
{
    nodeArguments = await LocalNode.ReplaceAsync(name, CancellationToken.None);
}
catch (ClusterException e)
{
    await Console.Error.WriteLineAsync($"error: {Installation.Current.Hint(e.Message)}");
    return 2;
}

return await NodeCommand.InvokeAsync(NodeCommand.Create(NodeProcess.RunAsync), nodeArguments);
