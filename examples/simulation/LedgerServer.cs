using System.Net;
using System.Net.Sockets;

namespace Ledger;

/// <summary>Appends each number that it receives over TCP to a file. It uses neither Akka.NET nor ActorDist.</summary>
public static class LedgerServer
{
    public const int Port = 7000;

    public static async Task RunAsync(bool syncs)
    {
        using var file = File.OpenHandle("ledger", FileMode.OpenOrCreate, FileAccess.ReadWrite);
        using var listener = new TcpListener(IPAddress.Any, Port);
        listener.Start();
        while (true)
        {
            using var client = await listener.AcceptTcpClientAsync();
            var entry = new byte[sizeof(int)];
            try
            {
                await client.GetStream().ReadExactlyAsync(entry);
                await RandomAccess.WriteAsync(file, entry, RandomAccess.GetLength(file));
                if (syncs)
                    RandomAccess.FlushToDisk(file);
                await client.GetStream().WriteAsync(entry);
            }
            catch (IOException e)
            {
                Console.WriteLine($"A request failed: {e.Message}");
            }
        }
    }
}
