using ActorDist.Node;
using ActorDist.Node.Hosting;

using var trimming = NativeHeap.TrimPeriodically();
return await NodeCommand.InvokeAsync(NodeCommand.Create(NodeProcess.RunAsync), args);
