## The contract's refusals of motions and amendments

why-motion-kind = a veto, a rescission or a vote among member groups can't wait for a meeting
why-motion-not-waiting = proposal { $proposal } is not a motion that is waiting for its vote
why-motion-not-organiser = only the meeting's organiser can postpone or cancel its motions
why-motion-not-later = the vote on a motion can only move to a later time
why-motion-amendment-alone = an amendment to a motion must be the only action of a new proposal
why-motion-beyond = an amendment can't add an action or a payee, or raise an amount
why-motion-second-amendment = a member can suggest only one amendment to a motion
why-motion-unamendable = an election, or a motion on which a member is recused, can't be amended
why-motion-voting-seconds = the seconds of voting
why-motion-count = the number of motions
why-motion-amendments = the number of amendments
