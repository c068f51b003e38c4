using System.Runtime.InteropServices;

namespace ActorDist.Pbm.Output;

/// <summary>
/// Detects when the reader of standard output, such as <c>head</c>, exits. It uses poll(2), because .NET ignores broken pipes and an idle
/// stream writes nothing anyway.
/// </summary>
internal static class OutputReader
{
    private const int StandardOutput = 1;

    // EINTR, POLLERR and POLLHUP have the same values on Linux and macOS.
    private const int Interrupted = 4;
    private const short Error = 0x8;
    private const short HangUp = 0x10;

    private static readonly Lazy<CancellationToken> Leaving = new(Watch);

    /// <summary>Cancelled when the output pipe closes. Never cancelled on Windows.</summary>
    public static CancellationToken Gone => Leaving.Value;

    private static CancellationToken Watch()
    {
        if (OperatingSystem.IsWindows() || !Console.IsOutputRedirected)
            return CancellationToken.None;
        var gone = new CancellationTokenSource();
        new Thread(() =>
        {
            // Linux always reports a hang-up, but macOS does so only on request.
            var output = new PollDescriptor { Descriptor = StandardOutput, Events = HangUp };
            int told;
            do
                told = Poll(ref output, 1, Timeout.Infinite);
            while (told == 0 || (told < 0 && Marshal.GetLastPInvokeError() == Interrupted));

            // macOS answers POLLNVAL for an output that it cannot watch, such as /dev/null. That output is still open.
            if (told > 0 && (output.Returned & (Error | HangUp)) != 0)
                gone.Cancel();
        })
        { IsBackground = true }.Start();
        return gone.Token;
    }

    [DllImport("libc", EntryPoint = "poll", SetLastError = true)]
    private static extern int Poll(ref PollDescriptor descriptors, nuint count, int timeout);

    [StructLayout(LayoutKind.Sequential)]
    private struct PollDescriptor
    {
        public int Descriptor;
        public short Events;
        public short Returned;
    }
}
