using System.Runtime.InteropServices;
using ActorDist.Simulation.Runtime;
using ActorDist.Simulation.Scheduling;

namespace ActorDist.Simulation.Disks;

/// <summary>Closes the SQLite connections of a process that has ended. That rolls back its transactions and releases its native locks.</summary>
internal static class SqliteHandles
{
    [Hook("System.Runtime.InteropServices.SafeHandle::.ctor", Before = true)]
    public static void Track(SafeHandle handle)
    {
        if (handle.GetType().Name is not ("sqlite3" or "sqlite3_stmt" or "sqlite3_blob") || Machine.Current.Address is null)
            return;
        Scheduler.Current.NativeHandles.RemoveAll(each => each.IsClosed);
        Scheduler.Current.NativeHandles.Add(handle);
    }

    public static void Close(SimulatedProcess process)
    {
        foreach (var handle in Enumerable.Reverse(process.NativeHandles))
        {
            // Remove SqliteTransaction's rollback callback first. It would use the closed handle and throw through native frames.
            if (handle is { IsClosed: false, IsInvalid: false } && handle.GetType() is { Name: "sqlite3" } type)
                type.Assembly.GetType("SQLitePCL.raw")?.GetMethod("sqlite3_rollback_hook")?.Invoke(null, [handle, null, null]);
            handle.Dispose();
        }
    }
}
