using ActorDist.Cluster.Commands;
using ActorDist.Node.Http;
using Akka.Hosting;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Server.Kestrel.Core;

namespace ActorDist.Node.Commands;

/// <summary>Puts the command door on the node's Kestrel.</summary>
public static class CommandDoorHosting
{
    /// <summary>Registers what the door needs. The command host itself is part of the actor system (AddCommandHost).</summary>
    public static IServiceCollection AddCommandDoor(
        this IServiceCollection services, CommandDoorOptions options, Func<IServiceProvider, CommandDoorIdentity> identity) =>
        services.AddSingleton(options).AddSingleton(identity).AddSingleton(provider => new CommandDoor(
            options.ToListenerSettings(),
            provider.GetRequiredService<CommandDoorIdentity>(),
            provider.GetRequiredService<ActorRegistry>().GetAsync<CommandHost>,
            provider.GetRequiredService<ILogger<CommandDoor>>()));

    /// <summary>Listens on the host and port of the options, which must be valid (<see cref="CommandDoorOptions.Validate"/>).</summary>
    public static KestrelServerOptions ListenCommandDoor(this KestrelServerOptions kestrel, CommandDoorOptions options)
    {
        if (options.Validate() is { } error)
            throw new ArgumentException(error, nameof(options));
        kestrel.Listen(options.EndPoint, listen =>
        {
            if (options.Certificate is { } certificate)
            {
                listen.Use(tls => connection => ChooseAsync(
                    connection, kestrel.ApplicationServices.GetRequiredService<CommandDoor>(), tls, options.HelloTimeout));
                listen.UseNodeCertificate(certificate);
            }

            listen.UseConnectionHandler<CommandDoor>();
        });
        return kestrel;
    }

    /// <summary>
    /// A client begins with a frame, or with a TLS handshake: the first byte tells. This machine's own clients need no TLS; the door turns
    /// others away who come without.
    /// </summary>
    private static async Task ChooseAsync(ConnectionContext connection, CommandDoor door, ConnectionDelegate tls, TimeSpan patience)
    {
        const byte Handshake = 0x16;
        using var silence = new CancellationTokenSource(patience);
        try
        {
            var read = await connection.Transport.Input.ReadAsync(silence.Token);
            var isTls = !read.Buffer.IsEmpty && read.Buffer.FirstSpan[0] == Handshake;
            connection.Transport.Input.AdvanceTo(read.Buffer.Start);
            await (isTls ? tls(connection) : door.OnConnectedAsync(connection));
        }
        catch (Exception e) when (e is OperationCanceledException or IOException)
        {
            connection.Abort(new ConnectionAbortedException("the client sent nothing"));
        }
    }
}
