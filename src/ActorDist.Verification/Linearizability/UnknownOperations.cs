using System.Runtime.InteropServices;
using ActorDist.Verification.Histories;

namespace ActorDist.Verification.Linearizability;

/// <summary>
/// The operations with unknown outcome that may change the object, grouped by request. Operations of one group are interchangeable, so
/// the search takes them in the order of their calls. Groups are ordered by their first call.
/// </summary>
internal sealed class UnknownOperations<TInput>(EventList events)
{
    /// <summary>No operation.</summary>
    public const int None = -1;

    private readonly Comparison<int> _byCall = (x, y) => events.CallOf(x).CompareTo(events.CallOf(y));
    private readonly Dictionary<Request, int> _lastWithRequest = [];
    private readonly List<int> _operations = [];
    private readonly List<int> _firstCalls = [];
    private readonly List<int> _heads = [];
    private int[] _nextInGroup = [];

    /// <summary>Whether a group exists and its first call precedes a position of the event list.</summary>
    public bool BeginsBefore(int group, int position) => group < _firstCalls.Count && _firstCalls[group] < position;

    /// <summary>The first operation of a group that is not linearized, or <see cref="None"/>.</summary>
    public int Peek(int group) => _heads[group];

    public void Take(int group) => _heads[group] = _nextInGroup[_heads[group]];

    public void PutBack(int group, int operation) => _heads[group] = operation;

    public void Clear()
    {
        _operations.Clear();
        _firstCalls.Clear();
        _heads.Clear();
        _lastWithRequest.Clear();
    }

    public void Add(int operation) => _operations.Add(operation);

    /// <summary>Groups the added operations. The event list must be filled.</summary>
    public void Order<TOutput>(ReadOnlySpan<Operation<TInput, TOutput>> history)
    {
        if (_nextInGroup.Length < history.Length)
            _nextInGroup = new int[history.Length];
        _operations.Sort(_byCall);
        foreach (var operation in _operations)
        {
            ref var last = ref CollectionsMarshal.GetValueRefOrAddDefault(_lastWithRequest, new Request(history[operation].Input), out var found);
            if (found)
            {
                _nextInGroup[last] = operation;
            }
            else
            {
                _heads.Add(operation);
                _firstCalls.Add(events.CallOf(operation));
            }

            _nextInGroup[operation] = None;
            last = operation;
        }
    }

    /// <summary>Wraps a request so that even null can be a dictionary key.</summary>
    [StructLayout(LayoutKind.Auto)]
    private readonly record struct Request(TInput Input);
}
