using ActorDist.Harness.Reports;
using ActorDist.Harness.Runs;
using ActorDist.Testbed.Processes;

namespace ActorDist.Course.Tour;

/// <summary>One run of a tour step or an experiment on the stage, while it runs and afterwards. Thread-safe.</summary>
internal sealed class Act(string experiment, RunRecorder recorder, int number)
{
    private static readonly TimeSpan SpeakerTimeout = TimeSpan.FromHours(1);

    private volatile Prompt? _prompt;
    private volatile Ending? _ending;

    public string Experiment => experiment;

    public RunRecorder Recorder => recorder;

    /// <summary>The name of its report's folder.</summary>
    public string Id => $"{experiment}-{number}";

    /// <summary>If set, the step continues after this time instead of waiting for a speaker.</summary>
    public TimeSpan? Unattended { get; init; }

    /// <summary>Whether its marks have a clock of their own, to which the elapsed time does not apply.</summary>
    public bool HasModelTime { get; init; }

    /// <summary>Offers a button and waits until <see cref="Continue"/> is called.</summary>
    /// <exception cref="ClusterException">The button was not pressed in time.</exception>
    public async Task WaitForSpeakerAsync(string button, CancellationToken stop)
    {
        var prompt = _prompt = new Prompt(button, new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously));
        try
        {
            await (Unattended is { } pause ? Task.Delay(pause, stop) : prompt.Pressed.Task.WaitAsync(SpeakerTimeout, stop));
        }
        catch (TimeoutException e)
        {
            throw new ClusterException($"\"{button}\" was not pressed within an hour. Run the step again.", e);
        }
        finally
        {
            _prompt = null;
        }
    }

    /// <summary>Presses the button. False if the step offers none.</summary>
    public bool Continue() => _prompt?.Pressed.TrySetResult() ?? false;

    public void End(Finding finding, string? report, IReadOnlyList<Counterexample> violations) =>
        _ending = new Ending(finding, report, violations, recorder.Timeline.Now);

    /// <summary>Its entry in <c>/stage/state</c>.</summary>
    public ActBody View()
    {
        var ending = _ending;
        return new ActBody(
            experiment, recorder.CurrentPhase, ending?.Seconds ?? recorder.Timeline.Now, recorder.Events, ending?.Verdict, ending?.Finding.Reason, ending?.Report);
    }

    /// <summary>Its recording so far, without the first <paramref name="known"/> marks.</summary>
    public TakeBody Take(int known)
    {
        // Read these before the marks and faults, so that a body with a verdict has all marks and an open fault lasts until Seconds.
        var (ending, seconds) = (_ending, recorder.Timeline.Now);
        return new TakeBody(
            Id, experiment, HasModelTime ? 0 : ending?.Seconds ?? seconds,
            _prompt is { Pressed.Task.IsCompleted: false } prompt ? prompt.Button : null,
            ending?.Verdict, ending?.Finding.Reason ?? ending?.Finding.Summary, ending?.Report,
            new Playback([], recorder.Timeline.After(known), [], recorder.Faults) { Violations = ending?.Violations ?? [] });
    }

    private sealed record Prompt(string Button, TaskCompletionSource Pressed);

    private sealed record Ending(Finding Finding, string? Report, IReadOnlyList<Counterexample> Violations, double Seconds)
    {
        public string Verdict => Finding.Verdict.ToString().ToLowerInvariant();
    }
}

/// <summary>The progress of an act.</summary>
internal sealed record ActBody(
    string Experiment, string Phase, double Seconds, IReadOnlyList<RunEvent> Lines, string? Verdict, string? Reason, string? Report);

/// <summary>One run of a tour step. <c>Prompt</c> is the label of the button that it waits for.</summary>
internal sealed record TakeBody(
    string Id, string Step, double Seconds, string? Prompt, string? Verdict, string? Result, string? Report, Playback Playback);
