using System.Reflection;
using Akka.Actor;
using Akka.Configuration;
using Akka.Dispatch;

namespace ActorDist.Testbed.Simulation.AkkaBindings;

/// <summary>The private fields of Akka that the simulator uses.</summary>
internal static class AkkaFields
{
    private const BindingFlags Private = BindingFlags.Instance | BindingFlags.NonPublic;

    private static readonly FieldInfo? Cell = Array.Find(typeof(Mailbox).GetFields(Private), field => field.FieldType == typeof(ActorCell));
    private static readonly FieldInfo? UserConfig = typeof(Settings).GetField("_userConfig", Private);

    public static void CheckAkka()
    {
        if (Cell is null || UserConfig?.FieldType != typeof(Config))
            throw new NotSupportedException($"The simulator does not support Akka.NET {typeof(Mailbox).Assembly.GetName().Version}.");
    }

    public static ActorCell? CellOf(Mailbox mailbox) => (ActorCell?)Cell!.GetValue(mailbox);

    /// <summary>Akka's public API can add only fallbacks. The overrides take effect when the next fallback is added.</summary>
    public static void Override(Settings settings, Config overrides) =>
        UserConfig!.SetValue(settings, overrides.WithFallback((Config)UserConfig.GetValue(settings)!));
}
