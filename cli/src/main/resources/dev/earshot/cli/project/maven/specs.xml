<dependency>
  <groupId>dev.earshot</groupId>
  <artifactId>earshot-specs</artifactId>
</dependency>
