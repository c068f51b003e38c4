using System.Collections.Concurrent;

namespace ActorDist.Cluster.Storage.Journaling;

/// <summary>
/// Runs actions in order on one thread, which starts with the first. glibc spreads threads over its arenas, and each arena keeps the memory
/// of the largest RocksDB write that it has served. So large writes from changing threads would multiply that memory.
/// </summary>
internal sealed class WorkerThread(string name)
{
    private BlockingCollection<Task>? _work;

    /// <summary>Must not be called concurrently, or after <see cref="Stop"/>.</summary>
    public Task RunAsync(Action action)
    {
        if (_work is null)
        {
            _work = [];
            new Thread(Work) { IsBackground = true, Name = name }.Start();
        }

        var task = new Task(action);
        _work.Add(task);
        return task;
    }

    /// <summary>The thread ends after the actions that it already has.</summary>
    public void Stop() => _work?.CompleteAdding();

    private void Work()
    {
        foreach (var task in _work!.GetConsumingEnumerable())
            task.RunSynchronously(TaskScheduler.Default);
    }
}
