<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe" package="io.annulus.transport.sbe" id="1" version="0"
                   semanticVersion="0.1" description="Messages between nodes" byteOrder="littleEndian">
  <!-- One message a verb. A reader refuses every schema version above its own. Constants of enums are never renumbered.
       BriefBallotRequest, ReserveWrite and ReserveBallot are coded with the flyweights of BallotRequest, PurgedReply with those of PurgedRequest,
       and ClientScanRequest with those of ScanRequest. -->
  <types>
    <composite name="messageHeader">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="templateId" primitiveType="uint16"/>
      <type name="schemaId" primitiveType="uint16"/>
      <type name="version" primitiveType="uint16"/>
    </composite>
    <composite name="groupSizeEncoding" description="Length of an entry's fixed part, number of entries">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="numInGroup" primitiveType="uint16"/>
    </composite>
    <composite name="Blob" description="Bytes; 64 KiB would not hold a value, so the length is uint32">
      <type name="length" primitiveType="uint32" maxValue="1073741824"/>
      <type name="varData" primitiveType="uint8" length="0"/>
    </composite>
    <composite name="Text" description="A short text">
      <type name="length" primitiveType="uint16"/>
      <type name="varData" primitiveType="uint8" length="0" characterEncoding="UTF-8"/>
    </composite>
    <enum name="Flag" encodingType="uint8" description="Says also whether an optional part is there">
      <validValue name="NO">0</validValue>
      <validValue name="YES">1</validValue>
    </enum>
    <enum name="GossipCode" encodingType="uint8">
      <validValue name="PING">0</validValue>
      <validValue name="HELP">1</validValue>
      <validValue name="ANSWER">2</validValue>
      <validValue name="NEWS">3</validValue>
      <validValue name="COMPARE">4</validValue>
      <validValue name="TABLE">5</validValue>
      <validValue name="CLAIM">6</validValue>
    </enum>
    <enum name="BeliefCode" encodingType="uint8" description="What the sender believes of a member">
      <validValue name="UP">0</validValue>
      <validValue name="SUSPECT">1</validValue>
      <validValue name="DOWN">2</validValue>
    </enum>
    <enum name="CustodyCode" encodingType="uint8" description="For whom a replica keeps a record that is not its own">
      <validValue name="NONE">0</validValue>
      <validValue name="ONE">1</validValue>
      <validValue name="ALL">2</validValue>
    </enum>
    <enum name="StatusCode" encodingType="uint8">
      <validValue name="DONE">0</validValue>
      <validValue name="NOT_ADMITTED">1</validValue>
      <validValue name="OVERLOADED">2</validValue>
      <validValue name="FENCED">3</validValue>
      <validValue name="UNKNOWN_KEYSPACE">4</validValue>
      <validValue name="WRONG_EPOCH">5</validValue>
      <validValue name="CORRUPT">6</validValue>
      <validValue name="FAILED">7</validValue>
      <validValue name="IN_DOUBT">8</validValue>
      <validValue name="HINT_TOO_LARGE">9</validValue>
    </enum>
    <enum name="DurabilityCode" encodingType="uint8">
      <validValue name="MEMORY">0</validValue>
      <validValue name="WRITTEN">1</validValue>
      <validValue name="SYNCED">2</validValue>
    </enum>
    <enum name="OutcomeCode" encodingType="uint8">
      <validValue name="DONE">0</validValue>
      <validValue name="UNAVAILABLE">1</validValue>
      <validValue name="OVERLOADED">2</validValue>
      <validValue name="UNKNOWN">3</validValue>
      <validValue name="REFUSED">4</validValue>
      <validValue name="CORRUPT">5</validValue>
      <validValue name="NOT_OWNER">6</validValue>
      <validValue name="BEHIND">7</validValue>
    </enum>
    <enum name="GuaranteeCode" encodingType="uint8">
      <validValue name="EVENTUAL">0</validValue>
      <validValue name="SLOPPY">1</validValue>
      <validValue name="OVERLAP">2</validValue>
      <validValue name="ATOMIC">3</validValue>
      <validValue name="BOUNDED">4</validValue>
    </enum>
    <enum name="RoleCode" encodingType="uint8">
      <validValue name="OWNER">0</validValue>
      <validValue name="STAND_IN">1</validValue>
    </enum>
    <enum name="AnswerCode" encodingType="uint8">
      <validValue name="ACKNOWLEDGED">0</validValue>
      <validValue name="NOT_ADMITTED">1</validValue>
      <validValue name="REFUSED">2</validValue>
      <validValue name="UNKNOWN">3</validValue>
      <validValue name="NOT_ASKED">4</validValue>
    </enum>
    <enum name="StandingCode" encodingType="uint8">
      <validValue name="FORMING">0</validValue>
      <validValue name="OWNER">1</validValue>
      <validValue name="JOINING">2</validValue>
      <validValue name="CLIENT">3</validValue>
      <validValue name="AMNESIAC">4</validValue>
      <validValue name="CONFLICT">5</validValue>
    </enum>
    <enum name="ImpactCode" encodingType="uint8">
      <validValue name="NEEDS_RESTART">0</validValue>
      <validValue name="NOT_SERVING">1</validValue>
      <validValue name="DEGRADED">2</validValue>
    </enum>
  </types>

  <sbe:message name="Gossip" id="1" description="What members tell each other of members">
    <field name="number" id="1" type="int64"/>
    <field name="kind" id="2" type="GossipCode"/>
    <field name="subjectPort" id="3" type="uint16" description="0 when there is no subject"/>
    <group name="hashes" id="4" dimensionType="groupSizeEncoding">
      <field name="hash" id="5" type="int64"/>
    </group>
    <group name="members" id="6" dimensionType="groupSizeEncoding" description="Those up, then suspects, then the dead">
      <field name="storeId" id="7" type="int64"/>
      <field name="generation" id="8" type="int64"/>
      <field name="heartbeat" id="9" type="int64"/>
      <field name="ringEpoch" id="10" type="int64"/>
      <field name="ringHash" id="11" type="int64"/>
      <field name="maintenanceUntil" id="19" type="int64"/>
      <field name="weight" id="12" type="int32"/>
      <field name="port" id="13" type="uint16"/>
      <field name="belief" id="14" type="BeliefCode"/>
      <data name="node" id="15" type="Text"/>
      <data name="host" id="16" type="Text"/>
      <data name="rack" id="17" type="Text"/>
    </group>
    <data name="subjectHost" id="18" type="Text"/>
  </sbe:message>

  <sbe:message name="RingRequest" id="2" description="A node asks another for its ring">
    <field name="knownEpoch" id="1" type="int64"/>
  </sbe:message>

  <sbe:message name="RingReply" id="3" description="A node tells another its ring">
    <data name="ring" id="1" type="Blob" description="As the ring's package documents it"/>
  </sbe:message>

  <sbe:message name="WriteRequest" id="4" description="A coordinator gives a replica a record">
    <field name="requestId" id="1" type="int64"/>
    <field name="ringEpoch" id="2" type="int64"/>
    <field name="sentNanos" id="3" type="int64" description="Monotonic clock of the sender"/>
    <field name="leftMillis" id="4" type="int32" description="Of the time that the operation is given"/>
    <field name="custody" id="5" type="CustodyCode"/>
    <data name="keyspace" id="6" type="Text"/>
    <data name="hintFor" id="7" type="Text"/>
    <data name="key" id="8" type="Blob"/>
    <data name="record" id="9" type="Blob"/>
  </sbe:message>

  <sbe:message name="WriteReply" id="5" description="The replica says what became of it">
    <field name="requestId" id="1" type="int64"/>
    <field name="status" id="2" type="StatusCode"/>
    <field name="durability" id="3" type="DurabilityCode"/>
    <field name="replaced" id="4" type="Flag" description="Whether a later write had replaced it by then"/>
  </sbe:message>

  <sbe:message name="WriteBatch" id="75" description="Several records for one owner">
    <field name="ringEpoch" id="1" type="int64"/>
    <field name="sentNanos" id="2" type="int64" description="Monotonic clock of the sender"/>
    <field name="leftMillis" id="3" type="int32" description="Until the earliest deadline"/>
    <group name="writes" id="4" dimensionType="groupSizeEncoding">
      <field name="requestId" id="5" type="int64"/>
      <data name="key" id="6" type="Blob"/>
      <data name="record" id="7" type="Blob"/>
    </group>
    <data name="keyspace" id="8" type="Text"/>
  </sbe:message>

  <sbe:message name="WriteReplies" id="76" description="Several replies to writes">
    <group name="replies" id="1" dimensionType="groupSizeEncoding">
      <field name="requestId" id="2" type="int64"/>
      <field name="status" id="3" type="StatusCode"/>
      <field name="durability" id="4" type="DurabilityCode"/>
      <field name="replaced" id="5" type="Flag"/>
    </group>
  </sbe:message>

  <sbe:message name="OutlineQuestions" id="230" description="What does an owner hold of these keys? From feature level 5 on">
    <field name="ringEpoch" id="1" type="int64"/>
    <group name="questions" id="2" dimensionType="groupSizeEncoding">
      <field name="requestId" id="3" type="int64"/>
      <field name="withPending" id="4" type="Flag"/>
      <data name="key" id="5" type="Blob"/>
    </group>
    <data name="keyspace" id="6" type="Text"/>
  </sbe:message>

  <sbe:message name="OutlineAnswers" id="231" description="Records without their values; from feature level 5 on">
    <group name="answers" id="1" dimensionType="groupSizeEncoding">
      <field name="requestId" id="2" type="int64"/>
      <field name="status" id="3" type="StatusCode"/>
      <data name="outline" id="4" type="Blob"/>
    </group>
  </sbe:message>

  <sbe:message name="HintedRequest" id="232" description="Which hints of a key does a member store? From feature level 5 on">
    <field name="requestId" id="1" type="int64"/>
    <field name="ringEpoch" id="2" type="int64"/>
    <data name="keyspace" id="3" type="Text"/>
    <data name="key" id="4" type="Blob"/>
  </sbe:message>

  <sbe:message name="HintedReply" id="233" description="The join of those hints; from feature level 5 on">
    <field name="requestId" id="1" type="int64"/>
    <group name="owed" id="2" dimensionType="groupSizeEncoding">
      <data name="node" id="3" type="Text"/>
    </group>
    <data name="record" id="4" type="Blob"/>
  </sbe:message>

  <sbe:message name="WritesConfirmed" id="77" description="Writes that all owners have synced">
    <group name="hashes" id="1" dimensionType="groupSizeEncoding">
      <field name="hash" id="2" type="int64"/>
    </group>
  </sbe:message>

  <sbe:message name="ReadRequest" id="6" description="A coordinator asks a replica for a record or its digest">
    <field name="requestId" id="1" type="int64"/>
    <field name="ringEpoch" id="2" type="int64"/>
    <field name="sentNanos" id="3" type="int64" description="Monotonic clock of the sender"/>
    <field name="leftMillis" id="4" type="int32" description="Of the time that the operation is given"/>
    <field name="digestOnly" id="5" type="Flag"/>
    <field name="explained" id="8" type="Flag" description="Whether the replica is to say where it looked"/>
    <data name="keyspace" id="6" type="Text"/>
    <data name="key" id="7" type="Blob"/>
  </sbe:message>

  <sbe:message name="ReadReply" id="7" description="The replica answers">
    <field name="requestId" id="1" type="int64"/>
    <field name="digest" id="2" type="int64"/>
    <field name="status" id="3" type="StatusCode"/>
    <field name="present" id="4" type="Flag"/>
    <field name="hasRecord" id="5" type="Flag"/>
    <data name="where" id="7" type="Text"/>
    <data name="record" id="6" type="Blob"/>
  </sbe:message>

  <sbe:message name="CoordinateRequest" id="8" description="A node asks an owner to coordinate a causal write">
    <field name="requestId" id="1" type="int64"/>
    <field name="ringEpoch" id="2" type="int64"/>
    <field name="expiryMillis" id="3" type="int64"/>
    <field name="acks" id="4" type="int32"/>
    <field name="leftMillis" id="5" type="int32" description="Of the time that the operation is given"/>
    <field name="sentNanos" id="22" type="int64" description="Monotonic clock of the sender"/>
    <field name="sloppy" id="6" type="Flag"/>
    <field name="hasValue" id="7" type="Flag"/>
    <field name="domains" id="12" type="int32"/>
    <field name="syncedAcks" id="13" type="int32"/>
    <field name="floorTimestamp" id="17" type="int64"/>
    <field name="hasWriteId" id="18" type="Flag"/>
    <field name="writeOrigin" id="19" type="int64"/>
    <field name="writeSequence" id="20" type="int64"/>
    <field name="writeTimestamp" id="21" type="int64"/>
    <field name="writeEpoch" id="23" type="int64"/>
    <group name="floor" id="14" dimensionType="groupSizeEncoding" description="What the client's session has seen">
      <field name="origin" id="15" type="int64"/>
      <field name="sequence" id="16" type="int64"/>
    </group>
    <data name="keyspace" id="8" type="Text"/>
    <data name="key" id="9" type="Blob"/>
    <data name="context" id="10" type="Blob" description="The single byte 2 says that the value is the delta of a CRDT"/>
    <data name="value" id="11" type="Blob"/>
  </sbe:message>

  <sbe:message name="CoordinateReply" id="9" description="The owner says how the write went">
    <field name="requestId" id="1" type="int64"/>
    <field name="dotOrigin" id="2" type="int64"/>
    <field name="dotSequence" id="3" type="int64"/>
    <field name="ringEpoch" id="4" type="int64"/>
    <field name="siblings" id="5" type="int32"/>
    <field name="copies" id="6" type="int32"/>
    <field name="required" id="7" type="int32"/>
    <field name="received" id="8" type="int32"/>
    <field name="outcome" id="9" type="OutcomeCode"/>
    <field name="guarantee" id="10" type="GuaranteeCode"/>
    <field name="hasDot" id="11" type="Flag"/>
    <field name="composedIn" id="22" type="int64"/>
    <field name="timestamp" id="21" type="int64"/>
    <field name="discarded" id="23" type="Flag"/>
    <group name="replicas" id="12" dimensionType="groupSizeEncoding">
      <field name="role" id="13" type="RoleCode"/>
      <field name="outcome" id="14" type="AnswerCode"/>
      <field name="admitted" id="19" type="Flag"/>
      <data name="node" id="15" type="Text"/>
      <data name="durability" id="16" type="Text"/>
      <data name="rack" id="20" type="Text"/>
    </group>
    <data name="context" id="17" type="Blob"/>
    <data name="explanation" id="18" type="Text"/>
  </sbe:message>

  <sbe:message name="RingVoteRequest" id="10" description="An elector is asked for its vote on the next ring">
    <field name="epoch" id="1" type="int64"/>
    <field name="predecessor" id="2" type="int64" description="Hash of the ring of the epoch before"/>
    <field name="ballot" id="3" type="int64"/>
    <data name="ring" id="4" type="Blob" description="Empty in the first phase"/>
  </sbe:message>

  <sbe:message name="RingVoteReply" id="11" description="The elector votes">
    <field name="epoch" id="1" type="int64"/>
    <field name="ballot" id="2" type="int64"/>
    <field name="promised" id="3" type="int64"/>
    <field name="acceptedBallot" id="4" type="int64"/>
    <field name="accepting" id="5" type="Flag"/>
    <data name="accepted" id="6" type="Blob"/>
  </sbe:message>

  <sbe:message name="MoveRequest" id="12" description="A node is asked how far it is with a change of the ring">
    <field name="movement" id="1" type="int64"/>
  </sbe:message>

  <sbe:message name="MoveReply" id="13" description="The node says so">
    <field name="movement" id="1" type="int64"/>
    <field name="ringEpoch" id="2" type="int64"/>
    <field name="ranges" id="3" type="int64"/>
    <field name="done" id="4" type="int64"/>
    <field name="bytes" id="5" type="int64"/>
    <field name="storedBytes" id="6" type="int64"/>
    <group name="keyspaces" id="7" dimensionType="groupSizeEncoding">
      <field name="lacking" id="8" type="Flag"/>
      <field name="copies" id="9" type="uint8"/>
      <field name="reads" id="10" type="uint8"/>
      <field name="writes" id="11" type="uint8"/>
      <data name="name" id="12" type="Text"/>
    </group>
    <data name="problem" id="13" type="Text"/>
  </sbe:message>

  <sbe:message name="CopyRequest" id="14" description="A new owner asks an old one for records of a range">
    <field name="requestId" id="1" type="int64"/>
    <field name="movement" id="2" type="int64"/>
    <field name="firstHigh" id="3" type="int64"/>
    <field name="firstLow" id="4" type="int64"/>
    <field name="lastHigh" id="5" type="int64"/>
    <field name="lastLow" id="6" type="int64"/>
    <field name="digest" id="7" type="int64"/>
    <field name="count" id="8" type="int32"/>
    <field name="maxBytes" id="9" type="int32"/>
    <field name="hasAfterKey" id="10" type="Flag"/>
    <field name="hasLastKey" id="11" type="Flag"/>
    <group name="held" id="15" dimensionType="groupSizeEncoding">
      <field name="hash" id="16" type="int64"/>
    </group>
    <data name="keyspace" id="12" type="Text"/>
    <data name="afterKey" id="13" type="Blob"/>
    <data name="lastKey" id="14" type="Blob"/>
  </sbe:message>

  <sbe:message name="CopyReply" id="15" description="The old owner sends them">
    <field name="requestId" id="1" type="int64"/>
    <field name="status" id="2" type="StatusCode"/>
    <field name="same" id="3" type="Flag"/>
    <field name="more" id="4" type="Flag"/>
    <group name="entries" id="5" dimensionType="groupSizeEncoding">
      <field name="tokenHigh" id="6" type="int64"/>
      <field name="tokenLow" id="7" type="int64"/>
      <data name="key" id="8" type="Blob"/>
      <data name="record" id="9" type="Blob"/>
    </group>
  </sbe:message>

  <sbe:message name="ViewRequest" id="16" description="A node is asked how it fares and whom it believes up">
    <field name="requestId" id="1" type="int64"/>
  </sbe:message>

  <sbe:message name="ViewReply" id="17" description="The node says so">
    <field name="requestId" id="1" type="int64"/>
    <field name="ringEpoch" id="2" type="int64"/>
    <field name="ringHash" id="3" type="int64"/>
    <field name="hints" id="4" type="int64"/>
    <field name="hintBytes" id="5" type="int64"/>
    <field name="oldestHintMillis" id="6" type="int64"/>
    <field name="standing" id="7" type="StandingCode"/>
    <field name="serving" id="8" type="Flag"/>
    <group name="beliefs" id="9" dimensionType="groupSizeEncoding">
      <field name="status" id="10" type="BeliefCode"/>
      <data name="node" id="11" type="Text"/>
    </group>
  </sbe:message>

  <sbe:message name="ViewDiffRequest" id="92" description="A node is asked where its view differs from the sender's">
    <field name="requestId" id="1" type="int64"/>
    <group name="digests" id="2" dimensionType="groupSizeEncoding">
      <field name="digest" id="3" type="int32"/>
    </group>
  </sbe:message>

  <sbe:message name="ViewDiffReply" id="93" description="As ViewReply, with only the buckets that differ">
    <field name="requestId" id="1" type="int64"/>
    <field name="buckets" id="2" type="int64"/>
    <field name="ringEpoch" id="3" type="int64"/>
    <field name="ringHash" id="4" type="int64"/>
    <field name="hints" id="5" type="int64"/>
    <field name="hintBytes" id="6" type="int64"/>
    <field name="oldestHintMillis" id="7" type="int64"/>
    <field name="standing" id="8" type="StandingCode"/>
    <field name="serving" id="9" type="Flag"/>
    <group name="beliefs" id="10" dimensionType="groupSizeEncoding">
      <field name="status" id="11" type="BeliefCode"/>
      <data name="node" id="12" type="Text"/>
    </group>
  </sbe:message>

  <sbe:message name="HintOffer" id="22" description="A node offers an owner records that it has kept for it">
    <field name="requestId" id="1" type="int64"/>
    <field name="bytes" id="2" type="int32"/>
  </sbe:message>

  <sbe:message name="HintGrant" id="23" description="The owner has time for them">
    <field name="requestId" id="1" type="int64"/>
  </sbe:message>

  <sbe:message name="ClockRequest" id="24" description="A node is asked what time it is">
    <field name="requestId" id="1" type="int64"/>
  </sbe:message>

  <sbe:message name="ClockReply" id="25" description="The node says so">
    <field name="requestId" id="1" type="int64"/>
    <field name="millis" id="2" type="int64"/>
    <field name="trusted" id="3" type="Flag"/>
  </sbe:message>

  <sbe:message name="ConfirmedClockReply" id="140" description="A ClockReply with the sender's confirmed time">
    <field name="requestId" id="1" type="int64"/>
    <field name="millis" id="2" type="int64"/>
    <field name="trusted" id="3" type="Flag"/>
    <field name="confirmedMillis" id="4" type="int64"/>
    <field name="disputed" id="5" type="Flag"/>
  </sbe:message>

  <sbe:message name="WitnessRequest" id="40" description="A node asks a witness what it knows of the node's data directory">
    <field name="incarnation" id="1" type="int64"/>
    <field name="witness" id="2" type="int64"/>
    <field name="mark" id="3" type="int64"/>
  </sbe:message>

  <sbe:message name="WitnessReply" id="41" description="The witness answers">
    <field name="incarnation" id="1" type="int64"/>
    <field name="mark" id="2" type="int64"/>
    <field name="syncedMark" id="3" type="int64"/>
    <field name="ringEpoch" id="4" type="int64"/>
  </sbe:message>

  <sbe:message name="FenceRequest" id="18" description="An owner is asked never to take a version that it has not seen">
    <field name="requestId" id="1" type="int64"/>
    <field name="ringEpoch" id="2" type="int64"/>
    <field name="dotOrigin" id="3" type="int64"/>
    <field name="dotSequence" id="4" type="int64"/>
    <data name="keyspace" id="5" type="Text"/>
    <data name="key" id="6" type="Blob"/>
  </sbe:message>

  <sbe:message name="FenceReply" id="19" description="The owner says whether it has barred it">
    <field name="requestId" id="1" type="int64"/>
    <field name="status" id="2" type="StatusCode"/>
    <field name="barred" id="3" type="Flag"/>
  </sbe:message>
  <sbe:message name="SumsRequest" id="26" description="An owner is asked for sums over its records, to be compared">
    <field name="requestId" id="1" type="int64"/>
    <field name="sum" id="2" type="int64"/>
    <field name="arc" id="3" type="int32"/>
    <field name="arcBits" id="4" type="uint8"/>
    <field name="group" id="5" type="int8"/>
    <data name="keyspace" id="6" type="Text"/>
  </sbe:message>
  <sbe:message name="SumsReply" id="27" description="The owner sends them">
    <field name="requestId" id="1" type="int64"/>
    <field name="status" id="2" type="StatusCode"/>
    <group name="sums" id="3" dimensionType="groupSizeEncoding">
      <field name="sum" id="4" type="int64"/>
    </group>
  </sbe:message>

  <sbe:message name="DoubtRequest" id="45" description="A node is asked where it may lack acknowledged writes">
    <field name="requestId" id="1" type="int64"/>
    <field name="firstHigh" id="2" type="int64"/>
    <field name="firstLow" id="3" type="int64"/>
    <field name="lastHigh" id="4" type="int64"/>
    <field name="lastLow" id="5" type="int64"/>
    <field name="hasRange" id="6" type="Flag"/>
    <field name="accept" id="7" type="Flag"/>
    <data name="keyspace" id="8" type="Text"/>
  </sbe:message>
  <sbe:message name="DoubtReply" id="46" description="It lists the ranges">
    <field name="requestId" id="1" type="int64"/>
    <field name="status" id="2" type="StatusCode"/>
    <group name="ranges" id="3" dimensionType="groupSizeEncoding">
      <field name="firstHigh" id="4" type="int64"/>
      <field name="firstLow" id="5" type="int64"/>
      <field name="lastHigh" id="6" type="int64"/>
      <field name="lastLow" id="7" type="int64"/>
      <data name="keyspace" id="8" type="Text"/>
    </group>
  </sbe:message>

  <sbe:message name="HandoverRequest" id="47" description="A former owner asks an owner to copy what it lacks">
    <field name="requestId" id="1" type="int64"/>
    <field name="handover" id="2" type="int64"/>
    <field name="ringEpoch" id="3" type="int64"/>
    <field name="firstHigh" id="4" type="int64"/>
    <field name="firstLow" id="5" type="int64"/>
    <field name="lastHigh" id="6" type="int64"/>
    <field name="lastLow" id="7" type="int64"/>
    <data name="keyspace" id="8" type="Text"/>
  </sbe:message>
  <sbe:message name="HandoverReply" id="48" description="The owner says how far it is">
    <field name="requestId" id="1" type="int64"/>
    <field name="status" id="2" type="StatusCode"/>
  </sbe:message>

  <sbe:message name="ForgetRequest" id="28" description="An owner is asked which tombstones it holds, or to forget them">
    <field name="requestId" id="1" type="int64"/>
    <field name="ringEpoch" id="2" type="int64"/>
    <field name="forgets" id="3" type="Flag"/>
    <group name="tombstones" id="4" dimensionType="groupSizeEncoding">
      <field name="digest" id="5" type="int64"/>
      <data name="key" id="6" type="Blob"/>
    </group>
    <data name="keyspace" id="7" type="Text"/>
  </sbe:message>

  <sbe:message name="ForgetReply" id="29" description="The owner says so">
    <field name="requestId" id="1" type="int64"/>
    <field name="status" id="2" type="StatusCode"/>
    <group name="others" id="3" dimensionType="groupSizeEncoding">
      <field name="number" id="4" type="int32"/>
    </group>
  </sbe:message>

  <sbe:message name="ReportRequest" id="30" description="A node is asked what it tells of itself">
    <field name="requestId" id="1" type="int64"/>
  </sbe:message>

  <sbe:message name="ReportReply" id="31" description="The node tells it; names that a reader does not know say nothing to it">
    <field name="requestId" id="1" type="int64"/>
    <group name="settings" id="2" dimensionType="groupSizeEncoding">
      <data name="key" id="3" type="Text"/>
      <data name="value" id="4" type="Text"/>
    </group>
    <group name="figures" id="5" dimensionType="groupSizeEncoding">
      <field name="figure" id="6" type="int64"/>
      <data name="name" id="7" type="Text"/>
    </group>
  </sbe:message>

  <sbe:message name="DefinitionsRequest" id="61" description="A node is asked what its files say, or how it holds a keyspace">
    <field name="requestId" id="1" type="int64"/>
    <field name="ringEpoch" id="2" type="int64"/>
    <data name="keyspace" id="3" type="Text"/>
  </sbe:message>

  <sbe:message name="DefinitionsReply" id="62" description="The node answers">
    <field name="requestId" id="1" type="int64"/>
    <field name="ringEpoch" id="2" type="int64"/>
    <field name="timestamp" id="3" type="int64"/>
    <field name="isOpening" id="4" type="Flag"/>
    <field name="mayHoldRecords" id="5" type="Flag"/>
    <group name="entries" id="6" dimensionType="groupSizeEncoding">
      <field name="isUsed" id="7" type="Flag" description="Used before the upgrade, rather than configured"/>
      <data name="name" id="8" type="Text"/>
      <data name="text" id="9" type="Text"/>
    </group>
  </sbe:message>

  <sbe:message name="EchoRequest" id="32" description="A node tries whether a message of some length arrives">
    <field name="requestId" id="1" type="int64"/>
    <field name="answerBytes" id="2" type="int32"/>
    <data name="filler" id="3" type="Blob"/>
  </sbe:message>

  <sbe:message name="EchoReply" id="33" description="It has arrived">
    <field name="requestId" id="1" type="int64"/>
    <data name="filler" id="2" type="Blob"/>
  </sbe:message>

  <sbe:message name="JournalOffer" id="49" description="An owner offers another one its recent writes">
    <field name="requestId" id="1" type="int64"/>
    <field name="ringEpoch" id="2" type="int64"/>
    <field name="detail" id="3" type="uint8" description="0 writes, 1 keys, 2 records"/>
    <field name="backlog" id="4" type="uint8" description="0 none, 1 in the journal, 2 beyond it"/>
    <group name="items" id="5" dimensionType="groupSizeEncoding">
      <field name="hash" id="6" type="int64"/>
      <data name="key" id="7" type="Blob"/>
      <data name="record" id="8" type="Blob"/>
    </group>
    <data name="keyspace" id="9" type="Text"/>
  </sbe:message>

  <sbe:message name="JournalReply" id="50" description="The other owner says which of them it may lack">
    <field name="requestId" id="1" type="int64"/>
    <field name="status" id="2" type="StatusCode"/>
    <field name="pauseMillis" id="5" type="int32"/>
    <group name="wanted" id="3" dimensionType="groupSizeEncoding">
      <field name="index" id="4" type="uint16"/>
    </group>
  </sbe:message>

  <sbe:message name="HintCheckRequest" id="51" description="A node is asked whether it stores hints">
    <field name="requestId" id="1" type="int64"/>
    <field name="horizonMillis" id="2" type="int64"/>
  </sbe:message>

  <sbe:message name="HintCheckReply" id="52" description="The node answers">
    <field name="requestId" id="1" type="int64"/>
    <field name="horizonMillis" id="3" type="int64"/>
    <field name="mayHoldHints" id="2" type="Flag"/>
  </sbe:message>

  <sbe:message name="BallotRequest" id="53" description="An owner is asked for a step of consensus on a key">
    <field name="requestId" id="1" type="int64"/>
    <field name="ringEpoch" id="2" type="int64"/>
    <field name="sentNanos" id="3" type="int64" description="Monotonic clock of the sender"/>
    <field name="leftMillis" id="4" type="int32"/>
    <data name="keyspace" id="5" type="Text"/>
    <data name="key" id="6" type="Blob"/>
    <data name="record" id="7" type="Blob"/>
  </sbe:message>

  <sbe:message name="BallotReply" id="54" description="The owner votes">
    <field name="requestId" id="1" type="int64"/>
    <field name="storeId" id="2" type="int64"/>
    <field name="promised" id="3" type="int64"/>
    <field name="status" id="4" type="StatusCode"/>
    <data name="record" id="5" type="Blob"/>
  </sbe:message>

  <sbe:message name="ReserveWrite" id="170" description="A write that may use the disk reserve">
    <field name="requestId" id="1" type="int64"/>
    <field name="ringEpoch" id="2" type="int64"/>
    <field name="sentNanos" id="3" type="int64" description="Monotonic clock of the sender"/>
    <field name="leftMillis" id="4" type="int32"/>
    <data name="keyspace" id="5" type="Text"/>
    <data name="key" id="6" type="Blob"/>
    <data name="record" id="7" type="Blob"/>
  </sbe:message>

  <sbe:message name="ReserveBallot" id="171" description="A step of consensus that may use the disk reserve">
    <field name="requestId" id="1" type="int64"/>
    <field name="ringEpoch" id="2" type="int64"/>
    <field name="sentNanos" id="3" type="int64" description="Monotonic clock of the sender"/>
    <field name="leftMillis" id="4" type="int32"/>
    <data name="keyspace" id="5" type="Text"/>
    <data name="key" id="6" type="Blob"/>
    <data name="record" id="7" type="Blob"/>
  </sbe:message>

  <sbe:message name="ReserveRefusal" id="172" description="A replica's disk has no room">
    <field name="requestId" id="1" type="int64"/>
    <field name="isFinal" id="2" type="Flag"/>
    <data name="reason" id="3" type="Text"/>
  </sbe:message>

  <sbe:message name="OutlineRequest" id="55" description="An owner is asked for a record without its values">
    <field name="requestId" id="1" type="int64"/>
    <field name="ringEpoch" id="2" type="int64"/>
    <field name="sentNanos" id="3" type="int64"/>
    <field name="knownDigest" id="4" type="int64"/>
    <field name="leftMillis" id="5" type="int32"/>
    <field name="waitMillis" id="6" type="int32"/>
    <data name="keyspace" id="7" type="Text"/>
    <data name="key" id="8" type="Blob"/>
  </sbe:message>

  <sbe:message name="ScanRequest" id="56" description="An owner is asked for a page of an iteration">
    <field name="requestId" id="1" type="int64"/>
    <field name="ringEpoch" id="2" type="int64"/>
    <field name="firstHigh" id="3" type="int64"/>
    <field name="firstLow" id="4" type="int64"/>
    <field name="lastHigh" id="5" type="int64"/>
    <field name="lastLow" id="6" type="int64"/>
    <field name="outlines" id="7" type="Flag"/>
    <data name="keyspace" id="8" type="Text"/>
    <data name="afterKey" id="9" type="Blob"/>
  </sbe:message>

  <sbe:message name="ClientScanRequest" id="250" description="A client waits for the page. From feature level 5 on">
    <field name="requestId" id="1" type="int64"/>
    <field name="ringEpoch" id="2" type="int64"/>
    <field name="firstHigh" id="3" type="int64"/>
    <field name="firstLow" id="4" type="int64"/>
    <field name="lastHigh" id="5" type="int64"/>
    <field name="lastLow" id="6" type="int64"/>
    <field name="outlines" id="7" type="Flag"/>
    <data name="keyspace" id="8" type="Text"/>
    <data name="afterKey" id="9" type="Blob"/>
  </sbe:message>

  <!-- Earlier releases used the id 57. Do not reuse it. -->

  <sbe:message name="FeedSliceRequest" id="90" description="A node is asked for some keys of its change log, or to wait for one">
    <field name="requestId" id="1" type="int64"/>
    <field name="from" id="2" type="int64"/>
    <field name="firstHigh" id="3" type="int64"/>
    <field name="lastHigh" id="4" type="int64"/>
    <field name="mostKeys" id="5" type="int32"/>
    <field name="waitMillis" id="6" type="int32"/>
    <data name="keyspace" id="7" type="Text"/>
  </sbe:message>

  <sbe:message name="FeedPositionReply" id="91" description="The node sends only a position">
    <field name="requestId" id="1" type="int64"/>
    <field name="storeId" id="2" type="int64"/>
    <field name="nextPosition" id="3" type="int64"/>
    <field name="more" id="4" type="Flag"/>
  </sbe:message>

  <sbe:message name="PageReply" id="58" description="The node sends the page">
    <field name="requestId" id="1" type="int64"/>
    <field name="storeId" id="2" type="int64"/>
    <field name="nextPosition" id="3" type="int64"/>
    <field name="status" id="4" type="StatusCode"/>
    <field name="more" id="5" type="Flag"/>
    <field name="gap" id="6" type="Flag"/>
    <group name="entries" id="7" dimensionType="groupSizeEncoding">
      <field name="tokenHigh" id="8" type="int64"/>
      <field name="tokenLow" id="9" type="int64"/>
      <data name="key" id="10" type="Blob"/>
      <data name="record" id="11" type="Blob"/>
    </group>
  </sbe:message>
  <sbe:message name="RegionRequest" id="59" description="To a gateway of another region, or from a gateway to a member">
    <field name="requestId" id="1" type="int64"/>
    <field name="ticket" id="2" type="int64"/>
    <field name="kind" id="3" type="uint8" description="The ordinal of RegionRequest.Kind"/>
    <group name="numbers" id="10" dimensionType="groupSizeEncoding">
      <field name="number" id="11" type="int64"/>
    </group>
    <group name="items" id="12" dimensionType="groupSizeEncoding">
      <field name="hash" id="13" type="int64"/>
      <data name="key" id="14" type="Blob"/>
      <data name="record" id="15" type="Blob"/>
    </group>
    <data name="subject" id="16" type="Text"/>
    <data name="note" id="17" type="Text"/>
  </sbe:message>
  <sbe:message name="JoinRequest" id="110" description="A node asks a voter to add it to the ring">
    <field name="ringHash" id="1" type="int64"/>
    <field name="generation" id="2" type="int64"/>
    <field name="settleSeconds" id="3" type="int32"/>
  </sbe:message>

  <sbe:message name="JoinReply" id="111" description="The leading voter names what prevents the join, if anything does">
    <data name="obstacle" id="1" type="Text"/>
  </sbe:message>

  <sbe:message name="PlanRequest" id="112" description="A node is asked whether an operator has an open plan there">
    <field name="requestId" id="1" type="int64"/>
  </sbe:message>

  <sbe:message name="PlanReply" id="113" description="The node answers with the number of planned changes">
    <field name="requestId" id="1" type="int64"/>
    <field name="changes" id="2" type="int32"/>
  </sbe:message>

  <sbe:message name="FoundingRequest" id="114" description="A disposable node without a ring asks who is at an address">
    <field name="requestId" id="1" type="int64"/>
  </sbe:message>

  <sbe:message name="FoundingReply" id="115" description="The node would let a ring be founded">
    <field name="requestId" id="1" type="int64"/>
    <field name="group" id="2" type="int64"/>
  </sbe:message>

  <sbe:message name="PurgedRequest" id="73" description="A node is told up to when tombstones may be purged">
    <field name="requestId" id="1" type="int64"/>
    <group name="times" id="10" dimensionType="groupSizeEncoding">
      <field name="millis" id="11" type="int64"/>
      <data name="keyspace" id="12" type="Text"/>
    </group>
  </sbe:message>

  <sbe:message name="PurgedReply" id="74" description="The times that the node knows">
    <field name="requestId" id="1" type="int64"/>
    <group name="times" id="10" dimensionType="groupSizeEncoding">
      <field name="millis" id="11" type="int64"/>
      <data name="keyspace" id="12" type="Text"/>
    </group>
  </sbe:message>

  <sbe:message name="RegionReply" id="60" description="The answer">
    <field name="requestId" id="1" type="int64"/>
    <field name="status" id="2" type="uint8" description="The ordinal of RegionReply.Status"/>
    <group name="numbers" id="10" dimensionType="groupSizeEncoding">
      <field name="number" id="11" type="int64"/>
    </group>
    <group name="items" id="12" dimensionType="groupSizeEncoding">
      <field name="hash" id="13" type="int64"/>
      <data name="key" id="14" type="Blob"/>
      <data name="record" id="15" type="Blob"/>
    </group>
    <data name="note" id="16" type="Text"/>
  </sbe:message>

  <sbe:message name="SlowDisk" id="190" description="The sender's disk is slow or hung">
    <field name="validMillis" id="1" type="int32"/>
  </sbe:message>

  <sbe:message name="HealthGossip" id="191" description="What nodes report of their problems. From feature level 5 on">
    <field name="wanted" id="1" type="int64"/>
    <group name="digests" id="2" dimensionType="groupSizeEncoding">
      <field name="digest" id="3" type="int32"/>
    </group>
    <group name="reports" id="4" dimensionType="groupSizeEncoding">
      <field name="reportVersion" id="5" type="int64"/>
      <field name="refusesWrites" id="6" type="Flag"/>
      <group name="problems" id="7" dimensionType="groupSizeEncoding">
        <field name="impact" id="8" type="ImpactCode"/>
        <data name="kind" id="9" type="Text"/>
        <data name="text" id="10" type="Text"/>
      </group>
      <data name="node" id="11" type="Text"/>
    </group>
  </sbe:message>

  <sbe:message name="BackupOrders" id="200" description="The leader of a backup or restore gives a node tasks">
    <group name="tasks" id="1" dimensionType="groupSizeEncoding">
      <field name="begins" id="2" type="Flag"/>
      <data name="text" id="3" type="Text"/>
    </group>
    <data name="job" id="4" type="Text"/>
  </sbe:message>

  <sbe:message name="BackupReport" id="201" description="The node reports on its tasks">
    <field name="places" id="1" type="int32"/>
    <group name="tasks" id="2" dimensionType="groupSizeEncoding">
      <field name="steps" id="3" type="int64"/>
      <field name="keys" id="4" type="int64"/>
      <field name="ended" id="5" type="Flag"/>
      <field name="failed" id="6" type="Flag"/>
      <data name="text" id="7" type="Text"/>
      <data name="outcome" id="8" type="Text"/>
    </group>
    <data name="job" id="9" type="Text"/>
  </sbe:message>

  <sbe:message name="HashRequest" id="202" description="An owner is asked for the hash of a token prefix">
    <field name="requestId" id="1" type="int64"/>
    <field name="ringEpoch" id="2" type="int64"/>
    <field name="index" id="3" type="int64"/>
    <field name="bits" id="4" type="int32"/>
    <data name="keyspace" id="5" type="Text"/>
  </sbe:message>

  <sbe:message name="HashReply" id="203" description="The owner answers">
    <field name="requestId" id="1" type="int64"/>
    <field name="hash" id="2" type="int64"/>
    <field name="status" id="3" type="StatusCode"/>
  </sbe:message>
  <sbe:message name="UnreadableRequest" id="210" description="A node is asked for the ranges that no owner can read">
    <field name="requestId" id="1" type="int64"/>
    <field name="giveUp" id="2" type="Flag"/>
  </sbe:message>

  <sbe:message name="BriefBallotRequest" id="220" description="A step of consensus whose reply leaves a large value out">
    <field name="requestId" id="1" type="int64"/>
    <field name="ringEpoch" id="2" type="int64"/>
    <field name="sentNanos" id="3" type="int64" description="Monotonic clock of the sender"/>
    <field name="leftMillis" id="4" type="int32"/>
    <data name="keyspace" id="5" type="Text"/>
    <data name="key" id="6" type="Blob"/>
    <data name="record" id="7" type="Blob"/>
  </sbe:message>
</sbe:messageSchema>
