using System.Net;
using System.Runtime.CompilerServices;

namespace ActorDist.Testing;

/// <summary>Tests talk only to this machine, so they ignore http_proxy. The programs that they start still inherit it.</summary>
internal static class NoProxy
{
    [ModuleInitializer]
    internal static void Install() => HttpClient.DefaultProxy = new WebProxy();
}
