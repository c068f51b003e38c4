using Akka.Actor.Setup;
using Akka.Coordination;
using Akka.Hosting;
using Akka.Hosting.Coordination;

namespace ActorDist.Coordination;

/// <summary>The options of both kinds of lease. Unset values come from <c>akka.coordination.lease</c>.</summary>
public abstract class LeaseOption : LeaseOptionBase
{
    /// <summary>How long the lease of a crashed holder stays taken, from 500 ms to 24 h. Akka's default is 120 s.</summary>
    public TimeSpan? HeartbeatTimeout { get; set; }

    /// <summary>The time between renewals. If only <see cref="HeartbeatTimeout"/> is set, it is a tenth of that.</summary>
    public TimeSpan? HeartbeatInterval { get; set; }

    /// <summary>The timeout of Acquire and Release. Akka's default is 5 s.</summary>
    public TimeSpan? LeaseOperationTimeout { get; set; }

    /// <summary>Adds the options to the HOCON, and checks them when the application starts.</summary>
    public override void Apply(AkkaConfigurationBuilder builder, Setup? setup = null)
    {
        ArgumentNullException.ThrowIfNull(builder);
        Set(builder, "lease-class", $"{Class.FullName}, {Class.Assembly.GetName().Name}".ToHocon());
        Set(builder, "heartbeat-timeout", HeartbeatTimeout?.ToHocon());
        Set(builder, "heartbeat-interval", (HeartbeatInterval ?? HeartbeatTimeout / 10)?.ToHocon());
        Set(builder, "lease-operation-timeout", LeaseOperationTimeout?.ToHocon());
        builder.WithActors((system, _) => LeaseProvider.Get(system).GetLease("settings-check", ConfigPath, system.Name));
    }

    private protected void Set(AkkaConfigurationBuilder builder, string setting, string? value)
    {
        if (value is not null)
            builder.AddHocon($"{ConfigPath}.{setting} = {value}", HoconAddMode.Prepend);
    }
}
