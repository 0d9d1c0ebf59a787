import '../../examples/availability/availability.test.ts';
import '../../examples/availability/smallest-fault.test.ts';
