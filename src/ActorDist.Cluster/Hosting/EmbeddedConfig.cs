using ActorDist.Cluster.Registers;
using Akka.Configuration;
using Akka.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace ActorDist.Cluster.Hosting;

/// <summary>The application's HOCON on top of actordist.conf. It is read on first use, so HOCON may come after AddActorDist.</summary>
internal sealed class EmbeddedConfig(IServiceProvider services)
{
    private const string Channel = "actordist.registers.channel";
    private static readonly string[] CheckedSections = ["actordist.registers", "actordist.idempotency", "actordist.recipes", "actordist.events"];
    private readonly Config _defaults = ConfigurationFactory.FromResource<EmbeddedConfig>("actordist.conf");

    /// <summary>Set by AddActorDist, because the builder cannot be resolved from within its own callback.</summary>
    public AkkaConfigurationBuilder? Builder { get; set; }

    public Config Root => Application.WithFallback(_defaults);

    /// <summary>Settings that the application has set and that do not exist.</summary>
    public IEnumerable<string> Unknown => CheckedSections.Where(Application.HasPath)
        .SelectMany(section => Application.GetConfig(section).AsEnumerable().Select(setting => $"{section}.{setting.Key}"))
        .Where(path => !_defaults.HasPath(path));

    private Config Application => (Builder ?? services.GetRequiredService<AkkaConfigurationBuilder>()).Configuration.GetOrElse(Config.Empty);

    /// <summary>An embedded node opens no port of its own, so <c>auto</c> means Akka.Remote.</summary>
    public RegisterSettings Registers(int replicas) => Root.GetString(Channel) is "auto" or "akka"
        ? RegisterSettings.From(ConfigurationFactory.ParseString($"{Channel} = akka, actordist.node.replicas = {replicas}").WithFallback(Root))
        : throw new ConfigurationException($"{Channel} must be auto or akka with AddActorDist; it is '{Root.GetString(Channel)}'.");
}
