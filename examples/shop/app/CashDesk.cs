using Akka.Actor;

namespace Shop;

/// <summary>Numbers bills by the current second and a counter. Cluster.Singleton runs one desk, which keeps the numbers unique.</summary>
public sealed class CashDesk : ReceiveActor
{
    public CashDesk()
    {
        var (second, count) = ("", 0);
        Receive<Bill>(_ =>
        {
            var now = DateTime.UtcNow.ToString("yyyyMMdd-HHmmss");
            (second, count) = (now, now == second ? count + 1 : 1);
            Sender.Tell($"{second}-{count}");
        });
    }

    /// <summary>Asks for a number.</summary>
    public sealed record Bill;
}
