using ActorDist.Course.Maelstrom.Protocol;

namespace ActorDist.Course.Maelstrom.Nodes;

/// <summary>One run of the program under test, from its start to its exit.</summary>
internal interface INodeProcess
{
    /// <summary>Completes with the exit code after all output has been read.</summary>
    Task<int> Ended { get; }

    /// <summary>Queues a message for the program's input.</summary>
    void Write(Message message);

    /// <summary>Kills the program and waits for its exit.</summary>
    Task KillAsync();

    /// <summary>Pauses the program. False if it has exited.</summary>
    Task<bool> PauseAsync(CancellationToken cancellation);

    /// <summary>Resumes the program.</summary>
    void Resume();
}

/// <summary>Starts the program under test.</summary>
/// <param name="output">Receives each line of its standard output.</param>
/// <param name="readErrors">Reads its standard error to the end.</param>
internal delegate INodeProcess NodeLauncher(Action<string> output, Func<TextReader, Task> readErrors);
