using System.Net.Sockets;
using ActorDist.Simulation;

namespace Ledger;

/// <summary>Writes under random faults, and checks that every acknowledged entry is on the server's disk.</summary>
public static class LedgerScenario
{
    public static async Task RunAsync(bool syncs)
    {
        var server = new SimulatedMachine("ledger");
        server.Start(new SimulatedProgram(() => LedgerServer.RunAsync(syncs)));

        List<int> acknowledged = [];
        var faults = SimulatedWorld.BreakAtRandomAsync(TimeSpan.FromMinutes(2), TimeSpan.FromSeconds(5), [server]);
        for (var entry = 1; !faults.IsCompleted; entry++)
        {
            if (await TryAppendAsync(entry))
                acknowledged.Add(entry);
            await Task.Delay(500);
        }

        await faults;
        var file = await File.ReadAllBytesAsync(Path.Combine(server.Folder, "ledger"));
        var lost = acknowledged.Except(file.Chunk(sizeof(int)).Select(bytes => BitConverter.ToInt32(bytes))).Count();
        if (lost > 0 || acknowledged.Count == 0)
            throw new InvalidDataException($"{lost} of {acknowledged.Count} acknowledged entries are lost.");
    }

    private static async Task<bool> TryAppendAsync(int entry)
    {
        using var timeout = new CancellationTokenSource(TimeSpan.FromSeconds(2));
        using var client = new TcpClient();
        try
        {
            await client.ConnectAsync("ledger", LedgerServer.Port, timeout.Token);
            await client.GetStream().WriteAsync(BitConverter.GetBytes(entry), timeout.Token);
            await client.GetStream().ReadExactlyAsync(new byte[sizeof(int)], timeout.Token);
            return true;
        }
        catch (Exception e) when (e is SocketException or IOException or OperationCanceledException)
        {
            return false;
        }
    }
}
