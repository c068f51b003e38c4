using System.Diagnostics;
using Akka.Hosting;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ActorDist.Agent;

/// <summary>
/// Adds a last step to an application's settings and to its <c>AddAkka</c> call. It uses the event through which ASP.NET Core's test host
/// also changes the services of a program.
/// </summary>
internal sealed class HostInterceptor(
    Action<AkkaConfigurationBuilder, IServiceProvider> configure, KestrelEndpoints endpoints, IStartupFilter? requests = null)
    : IObserver<DiagnosticListener>, IObserver<KeyValuePair<string, object?>>
{
    /// <summary>Gets each host that the program has built.</summary>
    public Action<IHost>? Built { get; init; }

    public void OnNext(DiagnosticListener value)
    {
        if (value.Name is "Microsoft.Extensions.Hosting")
            value.Subscribe(this);
    }

    public void OnNext(KeyValuePair<string, object?> value)
    {
        if (value is { Key: "HostBuilding", Value: IHostBuilder host })
        {
            host.ConfigureAppConfiguration((_, settings) => endpoints.Move(settings));
            host.ConfigureServices((_, services) => Intercept(services));
            if (requests is not null)
                host.ConfigureServices((_, services) => services.Insert(0, ServiceDescriptor.Singleton(requests)));
        }
        else if (value is { Key: "HostBuilt", Value: IHost built })
        {
            Built?.Invoke(built);
        }
    }

    public void OnCompleted()
    {
    }

    public void OnError(Exception error)
    {
    }

    private void Intercept(IServiceCollection services)
    {
        var registered = services.LastOrDefault(service => service.ServiceType == typeof(AkkaConfigurationBuilder));
        if (registered?.ImplementationFactory is not { } create)
            return;

        services.Remove(registered);
        services.AddSingleton(provider =>
        {
            var akka = (AkkaConfigurationBuilder)create(provider);
            configure(akka, provider);
            return akka;
        });
    }
}
