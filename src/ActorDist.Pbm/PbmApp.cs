using ActorDist.Management;
using ActorDist.Pbm.CommandLine;
using ActorDist.Pbm.Interactive;
using ActorDist.Pbm.Protocol;

namespace ActorDist.Pbm;

/// <summary>Dispatches a command line to help, a single command, a script or the interactive prompt.</summary>
internal static class PbmApp
{
    /// <returns>An <see cref="ExitCode"/>.</returns>
    public static async Task<int> RunAsync(string[] arguments, TextWriter output, TextWriter errors, CancellationToken cancel)
    {
        try
        {
            var invocation = Invocation.Parse(arguments);
            if (invocation.Version)
            {
                output.WriteLine(Version);
                return ExitCode.Ok;
            }

            if (invocation is { Help: true, Words.Count: 0 })
            {
                output.Write(arguments is [.., "help"] ? await OverviewAsync(invocation, output, errors, cancel) : HelpText.General);
                return ExitCode.Ok;
            }

            await using var session = new Session(invocation, output, errors);
            return await RunAsync(session, invocation, cancel);
        }
        catch (UsageException wrong)
        {
            errors.WriteLine($"error: {wrong.Message}");
            return ExitCode.Usage;
        }
        catch (CannotConnectException lost)
        {
            errors.WriteLine($"error: {lost.Message}");
            return ExitCode.CannotConnect;
        }
        catch (OperationCanceledException) when (cancel.IsCancellationRequested)
        {
            errors.WriteLine("cancelled before anything was sent");
            return ExitCode.CommandError;
        }
    }

    /// <summary>Asks the node if the user has chosen one, because an application has other palettes than an ActorDist node.</summary>
    private static async Task<string> OverviewAsync(Invocation invocation, TextWriter output, TextWriter errors, CancellationToken cancel)
    {
        if (invocation.Address is null && string.IsNullOrEmpty(Environment.GetEnvironmentVariable("PBM_ADDRESS")))
            return HelpText.Overview;
        await using var session = new Session(invocation, output, errors);
        try
        {
            return HelpText.Of((await session.ConnectAsync(invocation, cancel)).Palettes);
        }
        catch (CannotConnectException unreachable)
        {
            errors.WriteLine($"note: showing the general help, because the node's palettes are unknown: {unreachable.Message}");
            return HelpText.Overview;
        }
    }

    private static async Task<int> RunAsync(Session session, Invocation invocation, CancellationToken cancel)
    {
        if (invocation.Script is { } file)
            return await Script.RunAsync(session, file, cancel);

        if (invocation.Words.Count > 0)
            return await session.RunAsync(invocation, cancel);
        if (Console.IsInputRedirected)
            return await Script.RunAsync(session, TextInput.Standard, cancel);
        return await new Repl(session, await session.ConnectAsync(invocation, cancel)).RunAsync();
    }

    /// <summary>The output of <c>--version</c>.</summary>
    public static string Version => $"pbm {ProductVersion.Current} of ActorDist";
}
