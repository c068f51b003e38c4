using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Text.Json;
using Akka.Actor;

namespace ActorDist.Faults.Tested;

/// <summary>
/// The application's end of a test's control connection. It reports the node's address and applies the test's link rules. If the connection
/// closes, the test is over and the process kills itself.
/// </summary>
internal static class TestedProcess
{
    /// <summary>The variable that tells a process that a test started it: the test's address, a secret and the node's name.</summary>
    public const string Variable = "ACTORDIST_TESTBED";

    /// <summary>Connects to the test. Returns null if this process was not started by one.</summary>
    public static TestedIdentity? Connect()
    {
        if (Environment.GetEnvironmentVariable(Variable)?.Split(' ') is not [var address, var secret, var name])
            return null;
        var socket = new TcpClient { NoDelay = true };
        socket.Connect(IPEndPoint.Parse(address));
        var (reader, writer) = (new StreamReader(socket.GetStream(), Encoding.UTF8), new StreamWriter(socket.GetStream()) { AutoFlush = true, NewLine = "\n" });
        Say(new LineHello(secret, name, Environment.ProcessId));
        Func<string[]>? problems = null;
        var identity = new TestedIdentity(name, new TestedNames(), OnListening);
        new Thread(Hear) { IsBackground = true, Name = "testbed" }.Start();
        return identity;

        void OnListening(ActorSystem system, string listening, bool hasStarted)
        {
            problems = ProblemSource.Start(system);
            Say(new LineReport(listening, Done: null, []) { IsStarting = !hasStarted });
        }

        void Say<T>(T message)
        {
            lock (writer)
                writer.WriteLine(JsonSerializer.Serialize(message));
        }

        void Hear()
        {
            try
            {
                while (reader.ReadLine() is { } line)
                {
                    var order = JsonSerializer.Deserialize<LineOrder>(line)!;
                    foreach (var (node, listening) in order.Names)
                        identity.Names.Put(node, listening);
                    identity.Faults.Apply([.. order.Links.Select(link => link.ToFault())]);
                    Say(new LineReport(Address: null, order.Number, [.. identity.Faults.Observe().Select(LineSeen.Of)])
                    {
                        Members = order.AsksForMembers && identity.System is { } system ? MemberView.Of(system) : null,
                        Problems = order.AsksForMembers ? problems?.Invoke() : null,
                    });
                }
            }
            catch (IOException)
            {
                // The test was killed.
            }

            Process.GetCurrentProcess().Kill();
        }
    }
}
