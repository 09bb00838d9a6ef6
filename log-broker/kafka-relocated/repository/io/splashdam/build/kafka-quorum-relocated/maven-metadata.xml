<?xml version="1.0" encoding="UTF-8"?>
<metadata>
  <groupId>io.splashdam.build</groupId>
  <artifactId>kafka-quorum-relocated</artifactId>
  <versioning>
    <release>4.4.0-1</release>
    <versions>
      <version>4.4.0-1</version>
    </versions>
    <lastUpdated>20261225054521</lastUpdated>
  </versioning>
</metadata>
