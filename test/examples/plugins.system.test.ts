/** The tests that the examples bring are run as they are. */
import '../../examples/plugins/conformance.test.ts';
