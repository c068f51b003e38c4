using ActorDist.Management.Commands;
using ActorDist.Management.Pbm;
using ActorDist.Node.Configuration;
using ActorDist.Node.Http;
using Akka.Hosting;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Server.Kestrel.Core;

namespace ActorDist.Node.Hosting;

/// <summary>Hosts the pbm listener in the node's Kestrel.</summary>
internal static class PbmListenerHosting
{
    /// <summary>Registers the listener's services. The command host itself runs in the actor system (see AddCommandHost).</summary>
    public static IServiceCollection AddPbmListener(
        this IServiceCollection services, PbmListenerOptions options, Func<IServiceProvider, PbmListenerIdentity> identity) =>
        services.AddSingleton(options).AddSingleton(identity).AddSingleton(provider => new PbmListener(
            options.ToListenerSettings(),
            provider.GetRequiredService<PbmListenerIdentity>(),
            provider.GetRequiredService<ActorRegistry>().GetAsync<CommandHost>,
            provider.GetRequiredService<ILogger<PbmListener>>()));

    /// <summary>Listens on the host and port of the options, which must be valid (<see cref="PbmListenerOptions.Validate"/>).</summary>
    public static KestrelServerOptions ListenPbm(this KestrelServerOptions kestrel, PbmListenerOptions options)
    {
        if (options.Validate() is { } error)
            throw new ArgumentException(error, nameof(options));
        kestrel.Listen(options.EndPoint, listen =>
        {
            if (options.Certificate is { } certificate)
            {
                listen.Use(tls => connection => ChooseAsync(
                    connection, kestrel.ApplicationServices.GetRequiredService<PbmListener>(), tls, options.HelloTimeout));
                listen.UseNodeCertificate(certificate);
            }

            listen.UseConnectionHandler<PbmListener>();
        });
        return kestrel;
    }

    /// <summary>
    /// Detects TLS from the first byte. Local clients may connect without TLS. The listener rejects remote clients that do.
    /// </summary>
    private static async Task ChooseAsync(ConnectionContext connection, PbmListener listener, ConnectionDelegate tls, TimeSpan timeout)
    {
        const byte Handshake = 0x16;
        using var silence = new CancellationTokenSource(timeout);
        try
        {
            var read = await connection.Transport.Input.ReadAsync(silence.Token);
            var isTls = !read.Buffer.IsEmpty && read.Buffer.FirstSpan[0] == Handshake;
            connection.Transport.Input.AdvanceTo(read.Buffer.Start);
            await (isTls ? tls(connection) : listener.OnConnectedAsync(connection));
        }
        catch (Exception e) when (e is OperationCanceledException or IOException)
        {
            connection.Abort(new ConnectionAbortedException("the client sent nothing"));
        }
    }
}
